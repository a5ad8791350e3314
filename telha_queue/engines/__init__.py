"""Storage engines and their interface. Code above `Queue` accesses jobs through the queue, not through an engine."""
