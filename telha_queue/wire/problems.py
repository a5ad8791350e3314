from telha_queue.wire.status_codes import queue_error_of as told_by  # TEMPORARY  # noqa: D100

__all__ = ["told_by"]
