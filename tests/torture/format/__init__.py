"""On-disk format compatibility."""
