"""The capability that connects an agent to the running workflow."""

from __future__ import annotations

from typing import Any, Self

from pydantic_ai import AgentRunResult, RunContext
from pydantic_ai import durable_exec as engine
from pydantic_ai.capabilities import WrapRunHandler
from pydantic_ai.tools import AgentDepsT

from telha_queue.contrib.pydantic_ai.backend import StepBackend
from telha_queue.contrib.pydantic_ai.errors import classify
from telha_queue.contrib.pydantic_ai.runs import Runs, require_inactive
from telha_queue.errors import JobError
from telha_queue.workflows import AsyncFlow, InvalidStep, current_flow
from telha_queue.workflows.overlap.calls import branch_turns, running_call
from telha_queue.workflows.replay import Suspended


def _flow_between_steps() -> AsyncFlow | None:
    try:
        return current_flow() if running_call.get() is None else None
    except JobError:
        return None


def _unstorable(error: Exception) -> InvalidStep:
    return InvalidStep(f"a tool's result cannot be stored: {error}; return data that pydantic can convert to JSON")


class TelhaDurability(engine.BaseDurabilityCapability[AgentDepsT]):
    """Makes each model request and tool call of an agent a step of the async workflow that runs it.

    Add it as `Agent(..., name="support", capabilities=[TelhaDurability()])`. Anywhere else, including inside a tool or
    another step, the agent runs as usual.

    models: By id, the `Model` objects that a run may select in place of the agent's own.
    event_stream_handler: Receives the model's events inside its step, as they arrive. It receives the other events
        between steps, and so again in each replay, which drops what it emits.
    name: Begins the name of each step. Defaults to the agent's name.

    A rate limit, a server error, a timeout or a cut connection uses one of the job's attempts, and the request is
    repeated after its Retry-After or the backoff. The agent, including its `ModelFallback` and error hooks, sees only
    the error of the last attempt. It sees a rejected request, an exhausted quota or a usage limit at once, and if the
    workflow does not catch that, it dies without a retry. A rule of the app that names an error's class overrides this.

    The steps are overlapping steps, as described for `AsyncFlow`. Runs in the workflow's own asyncio task are found by
    their order, and raise StepMismatch if their prompt has changed. A run in a branch is found by its prompt and by
    that branch's last step and last run, so it starts anew if one of those changes. Therefore limit concurrency with a
    semaphore, not with tasks that share a queue of prompts.
    Runs for which all three are equal must start together, as under one `gather`, or they raise InvalidStep.
    """

    engine_spec = engine.DurabilityEngineSpec(
        engine_name="telha-queue",
        durable_unit_noun="step",
        durable_container_noun="workflow",
        codec=engine.JSON_CODEC,
        serialization_failure=_unstorable,
        control_flow_error_types=(Suspended,),
    )

    @property
    def in_durable_context(self) -> bool:
        """Whether the caller is an async workflow, between its steps."""
        return _flow_between_steps() is not None

    def get_durable_operation_backend(self) -> StepBackend:
        return StepBackend(self.name)

    def get_default_conversation_id(self, run_id: str) -> None:
        # Every run calls this hook first, and unlike the async ones, in its caller's task.
        if (flow := _flow_between_steps()) is not None:
            Runs.of(flow).start(flow, run_id)

    async def for_run(self, ctx: RunContext[AgentDepsT]) -> Self:
        if (flow := _flow_between_steps()) is not None:
            runs = Runs.of(flow)
            if not (run := runs.by_id.get(ctx.run_id) or runs.start(flow, ctx.run_id)).key:
                runs.identify(flow, run, self.name, ctx.prompt)
        return self

    async def wrap_run(self, ctx: RunContext[AgentDepsT], *, handler: WrapRunHandler) -> AgentRunResult[Any]:
        if (flow := _flow_between_steps()) is None:
            return await handler()
        run = Runs.of(flow).by_id[ctx.run_id]
        require_inactive(flow, run, ctx.run_id)
        run.is_active = True
        run.turns.count += 1
        branch_turns.set(run.turns)  # this is a task of its own, whose variables the library copies for the run
        try:
            with engine.replay_scope():  # a replayed call is not traced or counted again
                return await super().wrap_run(ctx, handler=handler)
        except Exception as error:
            classify(error)  # also those that arise between steps, such as a usage limit
            raise
        finally:
            run.is_active = False
