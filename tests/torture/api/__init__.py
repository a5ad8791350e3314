"""Invalid arguments to the Python API."""
