"""Stores the order: gives each new step its caller, and the events that have come before it."""

from __future__ import annotations

from functools import partial
from typing import Any

from telha_queue.tasks.job import Job
from telha_queue.workflows.checkpoints import Checkpoints
from telha_queue.workflows.inputs import Call
from telha_queue.workflows.overlap.attempts import Attempts
from telha_queue.workflows.overlap.calls import MAIN_ID, FlowCall
from telha_queue.workflows.overlap.equal_calls import TELL_APART
from telha_queue.workflows.overlap.stretch import StretchReplay
from telha_queue.workflows.replay import StepMismatch
from telha_queue.workflows.steps import FEW_EVENTS, Step, has_input, read_open_step

ENQUEUES = "start", "defer"
_EVENT_BYTES = 64
"""Of `max_payload_bytes`, for each event in a row. One takes at most 11, which leaves room for an error."""


class RecordingReplay(StretchReplay):
    """Any of its methods may block, except `record_event` and `discard_timeouts`."""

    caller: FlowCall
    """The call for which `begin` runs."""
    assigned: Step | None = None
    """The stored step of that call, in a stretch."""
    stores_events = True
    """False once a timer has expired in a run that is ending."""

    def __init__(self, job: Job, checkpoints: Checkpoints, **options: bool) -> None:
        super().__init__(job, checkpoints, **options)
        self._attempts = Attempts(job, self._history, self.raised)
        self._may_have_crashed = job.record.attempts > 0 and read_open_step(self.rows) is None
        """Whether this is a retry with no failed or waiting step, as after a crash or the job's timeout."""
        self._provisional: set[int] = set()
        """The keys of the timeouts after which no step has begun, and of the task ends that follow them."""

    def _find(self, step_type: str, name: str, digest: str, call: Call | None) -> Step:
        caller, step, self.assigned = self.caller, self.assigned, None
        self._remedies = caller.remedies
        if step is not None:
            if step.type != step_type:
                raise StepMismatch(f"{step_type} {name!r} differs from stored step {step.number}; {TELL_APART}")
            if not has_input(step, digest):
                self._check_changed_input(step, digest, call)
            if step is self.open_step:
                self.open_step, self._history.has_open_row = None, True
            self.on_received(step)
        elif self._ahead:
            step = super()._find(step_type, name, digest, call)
            if self._shared is not None:
                self._shared.forget_repeats()
        else:
            step = self._create_for(caller, step_type, digest, call)
        return step

    def _create_for(self, call: FlowCall, step_type: str, digest: str, arguments: Call | None) -> Step:
        self._pass_unreceived()
        self._provisional.clear()  # keep the timeouts so far, because this step may depend on them
        if step_type != "step" and self.open_step is not None:
            raise self._open_step_mismatch(f"reached {step_type} {call.name!r}")
        self._attempts.before_new_step(is_in_stretch=self.is_in_stretch)
        if step_type == "step" and self._must_store_deadlines:
            self._take_events(room=0)  # stores them in a marker
        if step_type == "step" and self.is_in_stretch:  # it gets its number and its events when it ends
            return self._create(step_type, call.name, digest, arguments)
        events = () if step_type == "restart" else self._take_events(FEW_EVENTS)
        step = self._create(step_type, call.name, digest, arguments)
        return self._in_order(step, call, events) if self.is_in_stretch or events else step

    @property
    def _must_store_deadlines(self) -> bool:
        """Whether to store the events before a step's function runs, so that a crash in it does not repeat a poll.

        A batch could need a marker for each step, so a stretch stores them only after a possible crash.
        """
        # A held error is stored next and resets the attempts, so an event after it may be a deadline.
        has_deadline = self.deadlines.keys or self._failures.held
        return bool(has_deadline and self.new_events) and (self._may_have_crashed or not self.is_in_stretch)

    def record_event(self, key: int, *, is_timeout: bool = False, is_task_end: bool = False) -> bool:
        """Store an event with the next step, unless stored steps come after it. Returns whether it will be stored.

        The flags identify the events that `discard_timeouts` may remove.
        """
        if not self.new_events:
            self._provisional.clear()
        if is_timeout or (is_task_end and self._provisional):
            self._provisional.add(key)
        if is_new := self.stores_events and not self._is_before_stored_steps:
            self.new_events.append(key)
        return is_new

    def discard_timeouts(self) -> None:
        """As the run ends, forget the timeouts after which no step has begun, so that a retry need not repeat them.

        Also forget the task ends that follow those timeouts. A retry in which no timeout expires would wait for them in
        vain. The running steps store the other events.
        """
        self.new_events[:] = (each for each in self.new_events if each not in self._provisional)

    @property
    def _is_before_stored_steps(self) -> bool:
        return bool(self._ahead) or (self.journal.is_strict and self.expected is not None)

    def _in_order(self, step: Step, call: FlowCall, events: tuple[int, ...], **fields: Any) -> Step:
        if self.is_in_stretch and step.type != "restart":
            fields.update(overlaps=True, caller=call.caller, alike=call.is_alike, spared=call.is_spared)
        return step._replace(events=events, **fields)

    def _take_events(self, room: int) -> tuple[int, ...]:
        """Return the events since the last step. If there are too many for its row, store them in rows of their own."""
        events, self.new_events = tuple(self.new_events), []
        if len(events) <= room:
            return events
        self._store_apart(events)
        return ()

    @property
    def _events_per_row(self) -> int:
        return max(self.queue.config.max_payload_bytes // _EVENT_BYTES, 1)

    def _store_apart(self, events: tuple[int, ...]) -> None:
        self.store_errors()
        self._store_markers("asyncio events", events)

    def _store_markers(self, name: str, events: tuple[int, ...]) -> None:
        for start in range(0, len(events), self._events_per_row):
            self._store_marker(name, events[start : start + self._events_per_row])

    def _store_marker(self, name: str, events: tuple[int, ...]) -> None:
        marker, row = self._marker(number := self._last_number + 1, name, events=events)
        self.job._retrying(partial(self.job._write_rows, [(self.rows.step(number), row)]))
        self._history.remember(marker, len(row))
        self._highest = number
        self._pass_unreceived()

    def _marker(self, number: int, name: str, **fields: Any) -> tuple[Step, bytes]:
        now_us = self.queue.now_us()
        marker = Step(number, "sleep", name, now_us, now_us, overlaps=True, is_marker=True)
        return super()._encode(marker, caller=MAIN_ID, **fields)

    def _encode(self, step: Step, **fields: Any) -> tuple[Step, bytes]:
        if (self.is_in_stretch or step.overlaps) and step.type != "restart":
            fields.update(overlaps=True, excludes_0_2=True)
            if self._shared is not None and fields.get("output", step.output):  # it makes these items final
                fields["emitted"] = step.emitted + self._shared.checksums
        if self._history.task_hashes and step.type != "restart":
            fields["follows_hashes"] = True
        return super()._encode(step, **fields)

    def open_rows(self, step: Step) -> list[tuple[bytes, bytes]]:
        """See `Replay.open_rows`. There is one open step, and a waiting step needs it more than a failed one."""
        if step.overlaps and step.type in ENQUEUES and (step.generation or step.error is not None):
            step = step._replace(output=0)  # it is not waiting, and the row of another step may replace this one
        return super().open_rows(step) if self.open_step is None else []
