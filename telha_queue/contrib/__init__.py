"""Integrations with other frameworks. Each needs its framework installed, and uses only the public API."""
