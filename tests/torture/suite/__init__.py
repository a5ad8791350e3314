"""Repeated and sanitized runs of the regular test suite."""
