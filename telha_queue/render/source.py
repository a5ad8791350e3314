"""The type from which descriptions are read."""

from telha_queue.facade.operations import Operations
from telha_queue.queue import Queue

Source = Queue | Operations
"""A queue or a server session."""
