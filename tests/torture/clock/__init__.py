"""Clock jumps and time arithmetic."""
