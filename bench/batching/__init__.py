"""A default `App` against queues that batch their calls. bench/results/batching.md describes the method."""

BULK_TASKS = {"small": 500, "document": 100}
"""The workloads, and the tasks in each of their bulk calls."""
LIMIT_SECS = 60
