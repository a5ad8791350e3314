from telha_queue.client.engine import scope_of_job  # TEMPORARY  # noqa: D100

__all__ = ["scope_of_job"]
