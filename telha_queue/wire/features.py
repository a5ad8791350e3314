"""The entries of `Greeting.features`, by which a client detects what an older server lacks."""

LIMITS_FEATURE = "limits"
"""Groups, limits, weights and ready counts."""
SEARCH_FEATURE = "search"
"""The Search call."""
FEATURES = (LIMITS_FEATURE, SEARCH_FEATURE)
