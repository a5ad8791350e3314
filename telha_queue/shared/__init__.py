"""Shared mode: many processes use one queue directory through the process that owns it."""
