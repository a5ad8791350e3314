"""Forks, interpreter shutdown and closing under load."""
