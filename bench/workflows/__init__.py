"""Benchmarks of durable workflows. bench/results/workflows.md describes the method."""

LIMIT_SECS = 900
WORKLOADS = ("steps", "children", "latency", "signal", "agent", "chat")
DELAYS = ("latency", "signal")
"""These figures are in milliseconds, and the others in steps or children per second."""
IN_WORKER, IN_CALLER = "a worker", "the caller"
"""The two set-ups, by where a workflow runs."""
