"""Copies a stopped queue between a directory and PostgreSQL. This is the library behind `telha copy`."""

from telha_queue.copying.transfer import CopyProgress, CopyReport, copy_queue

__all__ = ["CopyProgress", "CopyReport", "copy_queue"]
