"""Benchmarks of a web server's calls: `python -m bench.web`. bench/results/web.md describes the method."""

CALLERS = 32
LIMIT_SECS = 60
