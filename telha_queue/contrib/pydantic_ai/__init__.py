"""Makes a pydantic-ai agent durable in an async workflow. See docs/guides/agents.md."""

from telha_queue.contrib.pydantic_ai import version  # noqa: F401  # it must be checked first

# isort: split
from telha_queue.contrib.pydantic_ai.capability import TelhaDurability

__all__ = ["TelhaDurability"]
