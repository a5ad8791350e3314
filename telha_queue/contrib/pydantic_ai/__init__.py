"""Makes a pydantic-ai agent durable in an async workflow. See docs/guides/agents.md."""

from importlib import import_module as _import_module

_import_module(f"{__name__}.version")  # it must be checked first

from telha_queue.contrib.pydantic_ai.capability import TelhaDurability  # noqa: E402

__all__ = ["TelhaDurability"]
