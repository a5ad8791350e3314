"""The worker's calls to the queue: leasing jobs, watching their leases and writing their outcomes."""
