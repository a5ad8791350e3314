"""Integrations with other frameworks. Each needs its framework installed."""
