"""Private helpers, and the extension modules that are compiled from ext/. Nothing here is public API."""
