"""Fault-injection and stress harnesses, with one subpackage per family. See docs/internals/torture.md.

`python -m tests.torture` runs them at length. The test files in each subpackage run them briefly, and verify that they
detect planted bugs.
"""
