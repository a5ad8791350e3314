"""Benchmarks of the PostgreSQL engine, on temporary servers."""
