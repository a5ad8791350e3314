from telha_queue.server.session import Session as Desk  # TEMPORARY  # noqa: D100

__all__ = ["Desk"]
