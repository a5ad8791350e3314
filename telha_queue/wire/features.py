"""The entries of `Greeting.features`. jobs.proto describes each one."""

OUTCOMES_FEATURE = "outcomes"
"""`Change.record_outcome` in a transaction, which the previous release lacks."""
ERASE_FEATURE = "erase"
"""The Erase call, likewise."""
PROGRESS_FEATURE = "progress"
"""`Change.progress` in a transaction, likewise."""
RESULTS_FEATURE = "results"
"""The FinishedAmong call, likewise."""
FEATURES = (
    # Every supported server has these, but clients of 0.7.0 check for them.
    *("limits", "search", "text", "workers", "keys", "purge_completed", "finish", "settings", "fence", "metering"),
    *("diagnose", "reclaim", "holders"),
    OUTCOMES_FEATURE,
    ERASE_FEATURE,
    PROGRESS_FEATURE,
    RESULTS_FEATURE,
)
