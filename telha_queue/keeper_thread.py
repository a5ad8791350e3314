"""TEMPORARY alias."""

from telha_queue.model.keeper import ThreadKeeper as ThreadKeeper  # TEMPORARY
