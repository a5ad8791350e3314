"""Kills, power cuts, I/O errors, exhausted resources and corrupt files."""
