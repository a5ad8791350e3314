"""Benchmarks, mostly reported as ratios to a reference measured in the same run. See `python -m bench --help`."""
