"""How soon workers react to a crash and to a cancellation."""
