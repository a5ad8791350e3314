"""TEMPORARY aliases."""

from telha_queue._arguments import error_filter as error_part  # TEMPORARY
from telha_queue.job import dead_reason_label as reason_in_words  # TEMPORARY
from telha_queue.job import has_error, last_error  # TEMPORARY

__all__ = ["error_part", "has_error", "last_error", "reason_in_words"]
