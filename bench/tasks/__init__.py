"""Benchmarks of tasks and workers: `python -m bench.tasks`. bench/results/tasks.md describes the method."""

DOCUMENT = "inbox/scan.pdf"
"""Every task's second argument. The first is its number."""
