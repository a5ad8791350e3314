"""Benchmarks of tasks and workers. Each task takes an integer and a short string, and durability is `os`."""

DOCUMENT = "inbox/scan.pdf"
"""Every task's second argument. The first is its number."""
