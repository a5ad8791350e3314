"""Harnesses for the PostgreSQL engine: lost connections, failovers and skewed clocks."""
