"""Benchmarks of live output."""
