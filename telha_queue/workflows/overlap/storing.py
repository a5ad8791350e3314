"""Stores the step of a function that has returned. If possible, it shares a commit with those of other workflows."""

from __future__ import annotations

from contextvars import Context

from telha_queue.facade.background import Request
from telha_queue.workflows.overlap.calls import FlowCall
from telha_queue.workflows.overlap.replay import OverlappingReplay
from telha_queue.workflows.replay import StepWrite
from telha_queue.workflows.step_values import is_small_data
from telha_queue.workflows.steps import Step
from telha_queue.workflows.writes import SharedWrite


class Storing(SharedWrite[Step]):
    """The write of one step's value. `context` is that of the flow's call."""

    __slots__ = ("_call", "_context", "_replay", "_value", "_write")

    def __init__(self, replay: OverlappingReplay, call: FlowCall, value: object, context: Context) -> None:
        self._replay, self._call, self._value, self._context = replay, call, value, context
        self._write: StepWrite | None = None

    def __call__(self) -> Step:
        with self._replay.halting():
            return self._context.run(self._replay.store, self._write or self._prepare())

    def _prepare(self) -> StepWrite:
        self._write = self._context.run(self._replay.prepare_call, self._call, self._value)
        return self._write

    def begin(self) -> Request | None:
        """See `SharedWrite`. The application's serializers may block, so they need a thread."""
        replay, value_format = self._replay, self._call.value_format
        assert value_format is not None
        if value_format.calls_functions or replay.blocks_to_prepare(self._call) or not is_small_data(self._value):
            return None
        write = self._prepare()
        with replay.halting():
            return replay.job._submit_rows(write.rows, resets_attempts=write.resets_attempts)

    def finish(self) -> Step:
        """See `SharedWrite`."""
        assert self._write is not None
        with self._replay.halting():
            return self._context.run(self._replay.on_stored, self._write)
