from telha_queue.server.throughput import ThroughputCounter as Tally  # TEMPORARY  # noqa: D100

__all__ = ["Tally"]
