"""Races between threads: linearizability, interleavings and wake-ups."""
