"""Benchmarks of tasks and workers: `python -m bench.tasks`. bench/results/tasks.md describes the method."""

DOCUMENT = "inbox/scan.pdf"
"""Every task's second argument. The first is its number."""
HANDLER_SECS = {"no-op": 0, "busy": 0.001, "async": 0.05}
ASYNC_CONCURRENCY = 500
"""Slots per process for the `async` handler."""
