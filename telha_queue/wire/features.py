"""The entries of `Greeting.features`, by which a client detects what an older server lacks."""

LIMITS_FEATURE = "limits"
"""Groups, limits, weights and ready counts."""
SEARCH_FEATURE = "search"
"""The Search call."""
WORKERS_FEATURE = "workers"
"""The AnnounceWorker, WithdrawWorker and Workers calls."""
FINISH_FEATURE = "finish"
"""The FinishMany call."""
SETTINGS_FEATURE = "settings"
"""The Configure and Settings calls."""
FENCE_FEATURE = "fence"
"""`Change.extend` in a transaction."""
METERING_FEATURE = "metering"
"""Costs, budgets, debouncing, overrides, cooldowns and timed pauses."""
DIAGNOSE_FEATURE = "diagnose"
"""The Diagnose call."""
TEXT_FEATURE = "text"
"""`SearchRequest.text`. The Python client evaluates that filter itself, and so needs no support for it."""
RECLAIM_FEATURE = "reclaim"
"""The Reclaim and CheckLeases calls."""
KEYS_FEATURE = "keys"
"""The GetByIdempotencyKeys call."""
PURGE_COMPLETED_FEATURE = "purge_completed"
"""The setting purge_completed_after_secs."""
HOLDERS_FEATURE = "holders"
"""The HeldLeases call."""
FEATURES = (
    *(LIMITS_FEATURE, SEARCH_FEATURE, TEXT_FEATURE, WORKERS_FEATURE, KEYS_FEATURE, PURGE_COMPLETED_FEATURE),
    *(FINISH_FEATURE, SETTINGS_FEATURE, FENCE_FEATURE, METERING_FEATURE, DIAGNOSE_FEATURE, RECLAIM_FEATURE),
    HOLDERS_FEATURE,
)
