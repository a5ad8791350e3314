"""Moves the setting `request_timeout` into the steps of its request.

The library enforces it by cancelling the step, which the worker cannot retry. Inside the step, the timeout is an
ordinary error, which is retried or stored.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any, Self

from pydantic_ai import durable_exec as engine
from pydantic_ai.exceptions import ModelRequestTimeout
from pydantic_ai.models import ModelRequestContext
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.wrapper import WrapperModel
from pydantic_ai.settings import merge_model_settings


class _MovedTimeout(float):
    """A value of the setting that is infinite to the library, and carries the real one to the step."""

    model_name: str
    secs: float
    deadline: float
    """On the event loop's clock. It spans all the steps of a reply that is continued or polled."""

    @classmethod
    def start(cls, model_name: str, secs: float) -> Self:
        moved = cls(math.inf)
        moved.model_name, moved.secs, moved.deadline = model_name, secs, asyncio.get_running_loop().time() + secs
        return moved


def move_timeout(request: ModelRequestContext) -> None:
    """Start the timeout of a request or of its model, if there is one, and hide it from the library."""
    settings = merge_model_settings(request.model.settings, request.model_settings) or {}
    secs, model = settings.get("request_timeout"), request.model
    while isinstance(model, WrapperModel):
        model = model.wrapped
    # A `FallbackModel` already enforces it inside the step, for each model that it tries.
    if secs is None or isinstance(secs, _MovedTimeout) or isinstance(model, FallbackModel):
        return
    moved = _MovedTimeout.start(request.model.model_name, secs)
    request.model_settings = merge_model_settings(request.model_settings, {"request_timeout": moved})


async def send_with_timeout(
    send: Callable[[engine.ModelRequestParams], Awaitable[Any]], params: engine.ModelRequestParams
) -> Any:
    """Run the body of a request's step. Raises ModelRequestTimeout at the deadline that `move_timeout` has set."""
    moved = (params.model_settings or {}).get("request_timeout")
    if not isinstance(moved, _MovedTimeout):
        return await send(params)
    settings = merge_model_settings(params.model_settings, {"request_timeout": moved.secs})
    try:
        async with asyncio.timeout_at(moved.deadline) as timeout:
            await asyncio.sleep(0)  # a deadline that has passed between two polls expires before the request
            return await send(replace(params, model_settings=settings))
    except TimeoutError:
        if not timeout.expired():
            raise
    raise ModelRequestTimeout(moved.model_name, moved.secs)
