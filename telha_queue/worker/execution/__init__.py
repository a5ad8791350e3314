"""Runs handlers in threads, on an event loop or inline, and turns what they do into outcomes."""
