"""Compare queues that several client processes use at once."""
