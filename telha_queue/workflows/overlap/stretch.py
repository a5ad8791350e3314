"""Reads the stored steps of a stretch into the journal, and decides where that stretch ends."""

from __future__ import annotations

from collections import deque
from collections.abc import Container, Hashable

from telha_queue.tasks.job import Job
from telha_queue.tasks.output_writer import OutputWriter
from telha_queue.workflows.checkpoints import Checkpoints
from telha_queue.workflows.history import History
from telha_queue.workflows.overlap.calls import MAIN_ID, FlowCall, Interrupted
from telha_queue.workflows.overlap.deadlines import Deadlines
from telha_queue.workflows.overlap.errors import RaisedErrors
from telha_queue.workflows.overlap.journal import Identity, Journal, identity_of, key_of
from telha_queue.workflows.overlap.timeouts import LastTimeouts
from telha_queue.workflows.remedies import DEFAULT_REMEDIES
from telha_queue.workflows.replay import Replay, StepMismatch
from telha_queue.workflows.shared_output import SharedOutput
from telha_queue.workflows.steps import Step

_UNORDERED = (
    ". Outside steps, a branch must not wait for I/O or read the clock. If that affects only the order of its calls, "
    "declare the workflow with unordered_branches=True"
)
_UNORDERED_RETRY = ". If the order of the steps does not matter, declare the workflow with unordered_branches=True"
ONE_AT_A_TIME = "waits cannot overlap, so wait in one branch at a time, or make each branch a child workflow"
BEFORE_GAP = "asyncio events before a retry"
"""The name of a marker that has replaced a failed step, and has the events that came before that step."""
WITHDRAWN = "asyncio timeouts to retry"
"""The name of a marker whose events are timers in earlier rows, which a replay must not fire."""


def withdraws_timers(step: Step) -> bool:
    """Whether a step is a marker named `WITHDRAWN`."""
    return step.is_marker and (step.type, step.name) == ("sleep", WITHDRAWN)


class StretchReplay(Replay):
    """`Replay` matches steps by position, which this class does only between stretches."""

    def __init__(self, job: Job, checkpoints: Checkpoints, *, unordered_branches: bool, **options: bool) -> None:
        self.is_in_stretch = False
        self.has_overlapped = False
        """Whether two calls of the stretch have been in progress together."""
        self.journal = Journal(has_unordered_branches=unordered_branches)
        self.open_step: Step | None = None
        """The step that was waiting in a stretch when the last run ended, until a call takes it."""
        self.new_events: list[int] = []
        """The next step stores them."""
        self.raised = RaisedErrors()
        self.last_timeouts = LastTimeouts()
        self.deadlines = Deadlines()
        self._highest = 0
        """The highest number among the steps that have been read or stored, whether or not a call has taken them."""
        self._interruptions: dict[tuple[Hashable, int], deque[Step]] = {}
        """The stored steps that events have interrupted, by their keys and callers."""
        self._events_read_of: Step | None = None
        super().__init__(job, checkpoints, **options)
        self._shared: SharedOutput | None = None
        if isinstance(self._output, OutputWriter):
            self._output = self._shared = SharedOutput(self._output)

    @property
    def history(self) -> History:
        """The stored steps."""
        return self._history

    @property
    def is_replaying(self) -> bool:
        """Whether any stored outcome remains."""
        return bool(self._ahead or self.journal)

    def _has_unreached_steps(self) -> bool:
        return bool(self._ahead or self.open_step or any(self.journal.steps()))

    # Stored steps. None of these methods blocks, unless it says so.

    def take_in_sequence(self, step_type: str, name: str, digest: str) -> Step | None:
        """Like `take`, for a main task that is alone."""
        if self.is_in_stretch or self.journal or not self._ahead or self._ahead[0].overlaps:
            return None
        step = self.take(step_type, name, digest)
        if step is not None and self._shared is not None:
            self._shared.forget_repeats()
        return step

    def take_replayed(self, call: FlowCall) -> Step | None:
        """See `Journal.take_replayed`."""
        if not self.is_in_stretch:
            self.read_stretch()
        if self._halt is not None or (step := self.journal.take_replayed(call.key)) is None:
            return None
        self.is_in_stretch = True
        self.on_received(step)
        return step

    def has_stored(self, identity: Identity) -> bool:
        """Whether a step is stored among the next overlapping steps, and no call has taken it."""
        return self.journal.has(identity) or any(identity_of(each) == identity for each in self._ahead.copy())

    def was_spared(self, call: FlowCall, *, is_unwinding: bool) -> bool:
        """Whether the stored step of a call went on after its task was cancelled. Release 0.7.0 did not record it."""
        self.read_stretch()
        if interruptions := self._interruptions.get((call.key, call.caller)):
            return interruptions[0].spared
        steps = (each for each in self.journal.steps(call.key) if each.caller in (call.caller, 0) or not each.alike)
        return (step := next(steps, None)) is not None and (step.spared if step.caller else is_unwinding)

    def take_interruption(self, call: FlowCall, event: int) -> Interrupted | None:
        """Return the error of a call that has been cancelled, if an event did that in the run that stored it."""
        if not (interruptions := self._interruptions.get((call.key, call.caller))):
            return None
        self._failures.on_replayed(interruptions.popleft(), error := Interrupted(event))
        return error

    def read_stretch(self) -> None:
        """Move the overlapping steps that come next to the journal, and the events of the step after them."""
        while self._ahead:
            if (step := self._ahead[0]) is not self._events_read_of:
                self._events_read_of = step
                if step.overlaps and self._history.is_deleted(step.number - 1):
                    self.journal.add_gap()
                apply = self.journal.withdraw if withdraws_timers(step) else self.journal.add
                for event in step.events:
                    apply(event)
            if not step.overlaps:
                return
            self._history.pop()  # `History` has read past them
            if not self._ahead:
                self._progress.resume(step.progress)
            self._highest = max(self._highest, step.number)
            if self._shared is not None:
                self._shared.expect(step.emitted)
                if not self._ahead and self._checkpoints.has_ended_owner:  # what follows its error is not final
                    self._shared.resume_from_checkpoint(self._checkpoints.emitted)
            if step.ended_at is None:
                self.open_step, self._history.has_open_row = step, False  # another step's write must not delete it
            elif not step.is_marker:
                self.journal.add(key_of(step), step)
            elif step.type == "step":
                self._interruptions.setdefault((key_of(step), step.caller), deque()).append(step)
            elif step.name == BEFORE_GAP:
                self.journal.add_gap()

    @property
    def expected(self) -> Step | None:
        """The earliest step that has ended, and that the workflow has not received."""
        return next(self.journal.steps(), None) or self.following_stretch

    @property
    def following_stretch(self) -> Step | None:
        """The step after those in the journal."""
        return self._ahead[0] if self._ahead else None

    def on_received(self, step: Step) -> None:
        """Record that a call receives a step from the journal."""
        self._last_number = max(self._last_number, step.number)

    def check_changed_input(self, call: FlowCall, step: Step) -> None:
        """Raise StepMismatch, unless a function's call may have a step that was stored with another input."""
        if call.digest is not None:
            self._remedies = call.remedies
            self._check_changed_input(step, call.digest, call.arguments)

    def take_later(self, keys: Container[Hashable]) -> Step | None:
        """Take the first step after the stretch that has ended and has one of these keys. Blocks."""
        self._history.read_all()
        for index, step in enumerate(self._ahead):
            if step.ended_at is not None and not step.caller and key_of(step) in keys:
                del self._ahead[index]
                self._highest = max(self._highest, step.number)
                return step
        return None

    def forget_stored(self, call: FlowCall) -> None:
        """Record that the run ends during a call. The last run may have stored its step after ending here too."""
        if (step := next(self.journal.steps(call.key), None)) is not None:
            self.journal.take_step(step)

    def leave_stretch(self, call: FlowCall) -> bool:
        """Return whether a call of the main task, which is alone, is matched by position."""
        if not (self.is_in_stretch or self.journal or self.open_step or (self._ahead and self._ahead[0].overlaps)):
            return True
        self.read_stretch()
        if self.journal.has(call.key) or (self.open_step is not None and key_of(self.open_step) == call.key):
            return False
        if any(each.caller == MAIN_ID for each in self.journal.steps()):
            return False
        has_steps_left = not self._ahead and self.expected is not None
        if call.digest is not None and has_steps_left and self.journal.first_owed is None:
            return False  # those steps may belong to tasks that have yet to start
        with self.halting():
            self._end_stretch(f"reached {call.name!r}")
        return True

    def _end_stretch(self, action: str) -> None:
        if self.open_step is not None:
            if not (self.raised or self.new_events):
                raise self._open_step_mismatch(action)
            self._skip_open_step()
        if not self.raised and (owed := self.journal.first_owed) is not None:
            raise self.not_repeated(owed)
        is_expected = self.raised or self.journal.has_gap  # an error has changed the path
        if (left := next(self.journal.steps(), None)) is not None and not is_expected:
            self._report(f"no call has taken the overlapping step {left.number} ({left.name!r})")
        self.journal.clear()
        self._interruptions.clear()
        self.raised.clear()
        self.is_in_stretch = self.has_overlapped = self.deadlines.is_pending = False
        self._pass_unreceived()

    def _pass_unreceived(self) -> None:
        """Go past the rows that no call has received, such as markers. The declarations stay with the next step."""
        if self._highest > self._last_number:
            self._declarations.move(self._last_number, self._highest)
            self._last_number = self._highest

    def mismatch(self, call: FlowCall, step: Step) -> StepMismatch:
        """Return the error for a run that makes a call while a stored step remains that no call has taken."""
        hint = _UNORDERED if call.remedies is DEFAULT_REMEDIES and not self.journal.has_unordered_branches else ""
        return StepMismatch(
            f"the workflow reached {call.name!r}, but its stored step {step.number} is {step.type} {step.name!r}, "
            f"which no task has called as before; {call.remedies.mismatch}{hint}"
        )

    def not_repeated(self, step: Step) -> StepMismatch:
        """Return the error for a retry that does not make a stored call before it runs the failed step."""
        first, failed = self.expected or step, self._history.failed
        option = "" if self.journal.has_unordered_branches else _UNORDERED_RETRY
        cause = "" if failed is None else f". The failed step is {failed.name!r}: {failed.error}"
        return StepMismatch(
            f"stored step {step.number} ({step.name!r}) ran after another step had failed, and may depend on that "
            f"failure, because the retry has not repeated its call. Once the job has used its attempts and "
            f"is dead, retry it with from_step={first.number}, or from an earlier step if that has been undone. "
            f"That step, all later ones and the failed step then run again{option}{cause}"
        )

    def _skip_open_step(self) -> None:
        assert self.open_step is not None
        self.new_events[:0] = self.open_step.events  # the next step replaces its row
        self._skipped, self.open_step, self._history.has_open_row = self.open_step, None, True

    def _open_step_mismatch(self, action: str) -> StepMismatch:
        step = self.open_step
        assert step is not None
        return StepMismatch(
            f"the workflow {action}, but its stored step {step.number}, {step.type} {step.name!r}, has not ended; "
            f"restore the earlier code or declare the change with flow.removed. Otherwise, {ONE_AT_A_TIME}"
        )

    def _following(self) -> Step | None:
        self.read_stretch()
        return self.expected or self.open_step

    def _skip_following(self) -> None:
        if (step := next(self.journal.steps(), None)) is not None:
            self.journal.take_step(step)
            self.on_received(step)
        elif self._ahead:
            if self._ahead[0].ended_at is None:  # the next step replaces its row
                self.new_events[:0] = self._ahead[0].events
            super()._skip_following()
        else:
            self._skip_open_step()
