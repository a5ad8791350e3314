"""Benchmarks of durable workflows. bench/results/workflows.md describes the method."""

LIMIT_SECS = 900
WORKLOADS = ("steps", "children", "agent", "chat")
"""The comparison's figures, in steps or children per second."""
DELAYS = ("latency", "signal")
"""The figures of a lone call, in milliseconds."""
IN_WORKER, IN_CALLER = "a worker", "the caller"
"""The two set-ups, by where a workflow runs."""
