"""Management commands, which Django finds by this package's name."""
