"""Runs each of pydantic-ai's durable operations as a step."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any

from pydantic_ai import RunContext
from pydantic_ai import durable_exec as engine

from telha_queue.contrib.pydantic_ai.errors import classify, restore_class
from telha_queue.contrib.pydantic_ai.runs import Runs
from telha_queue.model.workflow_rows import MAX_NAME_BYTES
from telha_queue.workflows import StepMismatch, current_flow

_OTHER_PROMPT = (
    "agent {!r} has another prompt than its stored run at this point; restore the earlier code, declare a new run with "
    "flow.added, or build a prompt that may change in a step"
)


class _Parameters(engine.CacheIdentity[Any]):
    """Passes an operation's parameters to `execute`. The library's own cache key is opaque."""

    def project(self, params: Any) -> tuple[object, ...]:
        return (params,)


class StepBackend(engine.JournalCallableOperationBackend[None]):
    """The names and keys of its steps are stored, so changing them would break the workflows that are in progress."""

    def __init__(self, agent_name: str) -> None:
        config = engine.RoleBasedOperationConfig(model=None, event=None, capability=None, tool=None)
        super().__init__(agent_name=agent_name, config=config)
        self._agent_name = agent_name

    def bind(self, operation: engine.DurableOperation[Any, Any, Any]) -> engine.BoundDurableOperation[Any, Any, Any]:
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
        if isinstance(operation_id, engine.EventStreamHandlerId):  # a replay repeats these calls, but not their output
            return await body()
        flow, [params] = current_flow(), cache_key
        context: RunContext[Any] = getattr(params, "ctx", None) or params.run_context
        label = _label(operation_id, params) or name.removeprefix(f"{self._agent_name}__")
        run = Runs.of(flow).by_id[context.run_id]
        prompt, has_run = None, False
        if isinstance(operation_id, engine.ModelRequestId):
            run.turns.count += 1
            prompt, run.unchecked_prompt = run.unchecked_prompt, None
        # A call id is unique only within one reply of the model, which `run_step` numbers.
        key = run.next_key(label, context.run_step, context.tool_call_id)

        async def call(*_key: object) -> Any:
            nonlocal has_run
            has_run = True
            try:
                value = await body()
            except Exception as error:
                classify(error)
                raise
            return value if prompt is None else {"prompt": prompt, "reply": value}

        # The library's tasks may take turns without ever overlapping, so no step of theirs can be matched by position.
        flow._replay.begin_stretch()
        step_name = f"{self._agent_name}: {label}".encode()[:MAX_NAME_BYTES].decode(errors="ignore")
        try:
            stored = await flow.step(step_name, call, *key)
        except Exception as error:
            if not has_run:
                restore_class(error)
            raise
        finally:
            engine.record_durable_unit(executed=has_run)
        if prompt is None:
            return stored
        if stored["prompt"] != prompt:
            flow._replay.halt(StepMismatch(_OTHER_PROMPT.format(self._agent_name)))
        return stored["reply"]


def _label(operation_id: engine.DurableOperationId, params: Any) -> str | None:
    """Name an operation for the dashboard. It omits the model and a tool's toolset, which a deploy may change."""
    match operation_id:
        case engine.ModelRequestId():
            return "model request"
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
