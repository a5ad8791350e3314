"""Durable workflows under kills."""
