"""Benchmarks of leases under limits and tenant fairness."""
