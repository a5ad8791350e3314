"""What a worker reports: counters, status, its health endpoint, its entry in the queue, and spans."""
