"""Concurrent `App` producers in one process, whose enqueues share writes, under storage faults."""
