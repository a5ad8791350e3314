"""When a run fails, takes its unhandled errors out of the stored order, so that a retry repeats their causes."""

from __future__ import annotations

from telha_queue.facade.batching import batches
from telha_queue.workflows.overlap.calls import Interrupted
from telha_queue.workflows.overlap.failure_counts import Failure
from telha_queue.workflows.overlap.recording import RecordingReplay
from telha_queue.workflows.overlap.stretch import BEFORE_GAP, WITHDRAWN, withdraws_timers
from telha_queue.workflows.steps import Step, read_open_step, read_steps


class WithdrawingReplay(RecordingReplay):
    """Any of its methods may block."""

    def _withdraw_errors(self, error: Exception) -> list[Failure]:
        """Withdraw the errors that a retry must not replay. Returns those of overlapping steps and of timers."""
        if any(step.overlaps and not self.raised.has(each) for step, each in self._failures.held):
            self.store_errors()  # the step that has handled one had no time to begin
        failures: list[Failure] = []
        for each, timer in self.raised.to_repeat(error):
            if timer is not None:
                if not self._is_before_stored_steps:  # one of those may have handled it
                    failures.append((timer, each))
            elif (step := self._failures.stored_step(each)) is not None:
                failures.append((step._replace(events=_events_before(step, each)), each))
                self._failures.withdraw(each)
        steps = [cause for cause, _ in failures if isinstance(cause, Step)]
        timers = [cause for cause, _ in failures if isinstance(cause, int)]
        if steps or (timers and self.is_in_stretch):
            self._withdraw(steps, timers)
        return failures + [(step, each) for step, each in self._failures.held if step.overlaps]

    def _withdraw(self, steps: list[Step], timers: list[int]) -> None:
        """Delete stored steps, withdraw timers, and show the first failure in the open row."""
        self._has_stored = False  # a test must not replay this run, which would repeat them
        held = [step for step, _ in self._failures.held]
        failed = steps + [step for step in held if step.type == "step"]
        # There is one open row, so showing a failure overwrites that of a failed gather, wait or enqueue.
        replaced = read_open_step(self.rows) if failed and any(step.type != "step" for step in held) else None
        lost = [step for step in (*steps, replaced) if step is not None and step.type != "step"]
        self._rewind_over({step.number for step in failed + lost})
        shown = next(iter(failed), None)
        # The keys of a gather's children have its number, so it can go on only under that one.
        resumes = shown is not None and shown in lost and (not shown.children or shown.number == self._last_number + 1)
        lost = lost[1:] if resumes else lost
        # Gathers and waits come last, so that the write that deletes one also stores the output that it has made final.
        rows = self._deletions(sorted(steps, key=lambda step: step.type != "step"))
        if resumes:  # no marker must take its number
            rows.update(self._failure_rows(shown))
        elif replaced in lost:
            rows[self.rows.open_step] = None
        rows.update(self._checksum_rows(lost))
        for batch in batches(rows.items(), lambda pair: len(pair[1] or b"")):
            self.job._write_rows(batch)
        for step in lost:  # a worker of 0.7.0 would give these results to the next gather with the same number
            self.delete_results(step.number)
        self._withdraw_timers(timers)
        if not resumes and (shown is not None or not held):  # last, so that a retry from the failure keeps the markers
            self.job._write_rows(self._failure_rows(shown, is_lost=shown in lost))

    def _rewind_over(self, numbers: set[int]) -> None:
        """Set `_last_number` to that of the last step that is not among these."""
        self._last_number = max(self._last_number, self._highest)
        while self._last_number in numbers:
            self._last_number -= 1

    def _deletions(self, steps: list[Step]) -> dict[bytes, bytes | None]:
        """Return the rows that delete steps. A marker keeps their events if the order of later steps may need them."""
        rows = {}
        for step in steps:
            is_needed = step.events and step.number < self._last_number
            row = self._marker(step.number, BEFORE_GAP, events=step.events)[1] if is_needed else None
            rows[self.rows.step(step.number)] = row
        return rows

    def _withdraw_timers(self, timers: list[int]) -> None:
        """Store a marker for those that a replay would fire. Most timeouts end the run before a step can store them."""
        stored: set[int] = set()
        for step in read_steps(self.queue, self.job.scope, self.job.job_id) if timers else ():
            if withdraws_timers(step):
                stored.difference_update(step.events)
            elif step.ended_at is not None:
                stored.update(step.events)
        self._store_markers(WITHDRAWN, tuple(sorted(stored.intersection(timers))))

    def _checksum_rows(self, steps: list[Step]) -> list[tuple[bytes, bytes]]:
        """Return a marker for the output that deleted steps have made final, which a retry must not repeat."""
        if not (emitted := "".join(step.emitted for step in steps)):
            return []
        number = self._last_number = self._last_number + 1
        position = max(step.output for step in steps)
        _, row = self._marker(number, "asyncio output before a retry", emitted=emitted, output=position)
        return [(self.rows.step(number), row)]

    def _failure_rows(self, step: Step | None, *, is_lost: bool = False) -> list[tuple[bytes, bytes]]:
        """Return the open row that shows which step or timeout has failed, after the steps that remain stored."""
        number = self._last_number = self._last_number + 1
        if step is None:
            step = Step(number, "step", "asyncio timeout", self.queue.now_us(), error="TimeoutError", is_marker=True)
        elif is_lost:
            step = Step(number, "step", step.name, step.started_at, error=step.error, is_marker=True)
        else:
            step = step._replace(number=number, ended_at=None, exception=None, events=(), is_marker=False, output=0)
        return self.open_rows(step)


def _events_before(step: Step, error: Exception) -> tuple[int, ...]:
    """Omit the event that has interrupted a step, and its consequences, so that a retry gets its full time."""
    if not isinstance(error, Interrupted):
        return step.events
    return step.events[: step.events.index(error.event)] if error.event in step.events else ()
