"""Former name of `parse`."""

from telha_queue.render.parse import *  # noqa: F403  # TEMPORARY
