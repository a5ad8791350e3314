"""The on-disk storage engine. Importing this package loads RocksDB."""

from telha_queue._internal._rocks import build_info, crc32c, mark_copy
from telha_queue.config import MAX_PATH_BYTES
from telha_queue.engines.rocks.engine import RocksEngine

__all__ = ["MAX_PATH_BYTES", "RocksEngine", "build_info", "crc32c", "mark_copy"]
