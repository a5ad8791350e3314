"""The public name of the transaction that `Job.completing` opens."""

from telha_queue.tasks.completing import Completing

__all__ = ["Completing"]
