"""Runs each of pydantic-ai's durable operations as a step."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from typing import Any

from pydantic_ai import durable_exec as engine

from telha_queue.contrib.pydantic_ai.operations import ModelRequest, Operation, Settings, ToolCall
from telha_queue.contrib.pydantic_ai.request_timeouts import send_with_timeout
from telha_queue.contrib.pydantic_ai.stored import MODEL_REQUEST


class _Parameters(engine.CacheIdentity[Any]):
    """Passes an operation's parameters to `execute`. The library's own cache key is opaque."""

    def project(self, params: Any) -> tuple[object, ...]:
        return (params,)


class StepBackend(engine.JournalCallableOperationBackend[None]):
    """The labels of its steps are stored, so changing them would break the workflows that are in progress."""

    def __init__(self, settings: Settings) -> None:
        config = engine.RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        super().__init__(agent_name=settings.agent_name, config=config)
        self._settings = settings

    def bind(self, operation: engine.DurableOperation[Any, Any, Any]) -> engine.BoundDurableOperation[Any, Any, Any]:
        if isinstance(operation.operation_id, engine.ModelRequestId):
            operation = replace(operation, handler=partial(send_with_timeout, operation.handler))
        return super().bind(replace(operation, cache_identity=_Parameters()))

    async def execute(
        self,
        *,
        operation_id: engine.DurableOperationId,
        name: str,
        body: Callable[[], Awaitable[object]],
        cache_key: tuple[Any, ...],
        config: None,
    ) -> object:
        operation: type[Operation]
        match operation_id:
            case engine.EventStreamHandlerId():  # a replay repeats these calls, but not their output
                return await body()
            case engine.ModelRequestId():
                operation = ModelRequest
            case engine.ToolsetCallToolId() | engine.ToolsetValidateToolArgumentsId():
                operation = ToolCall
            case _:
                operation = Operation
        [params] = cache_key
        context = getattr(params, "ctx", None) or params.run_context
        label = _label(operation_id, params) or name.removeprefix(f"{self._settings.agent_name}__")
        return await operation(self._settings, operation_id, label, context, body).execute()


def _label(operation_id: engine.DurableOperationId, params: Any) -> str | None:
    """Name an operation for the dashboard. It omits the model and a tool's toolset, which a deploy may change."""
    match operation_id:
        case engine.ModelRequestId():
            return MODEL_REQUEST
        case engine.ModelCountTokensId():
            return "count tokens"
        case engine.ModelCompactMessagesId():
            return "compact messages"
        case engine.ModelCancelSuspendedResponseId():
            return "cancel response"
        case engine.ToolsetCallToolId():
            return str(params.name)
        case engine.ToolsetValidateToolArgumentsId():
            return f"validate {params.name}"
        case engine.ToolsetGetToolsId(toolset_id=toolset):
            return f"list tools of {toolset}"
        case engine.ToolsetGetInstructionsId(toolset_id=toolset):
            return f"instructions of {toolset}"
        case engine.CapabilityOperationId(capability_id=capability, operation=operation):
            return f"{capability}.{operation}"
    return None  # a later release may add operations
