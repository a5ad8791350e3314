"""The in-memory storage engine."""

from telha_queue.engines.memory.engine import MemoryEngine

__all__ = ["MemoryEngine"]
