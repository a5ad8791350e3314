"""The progress and output of one run of a workflow."""

from __future__ import annotations

from typing import Protocol

from telha_queue.tasks.job import Job
from telha_queue.tasks.output_writer import OutputWriter


class Progress:
    """The workflow's last report. A new lease clears the job's progress, so each step stores a copy."""

    def __init__(self, job: Job) -> None:
        self.latest: tuple[float, str | None] | None = None
        self._job = job
        self._is_due = False
        self._shown: tuple[float, str | None] | None = None

    def show(self, stored: tuple[float, str | None] | None) -> None:
        """Report the last copy before the replay, which may take long."""
        if stored is not None:
            self._job.progress(*stored)
            self._shown = stored

    def record(self, update: tuple[float, str | None]) -> None:
        """Record what the workflow reports."""
        self.latest, self._is_due = update, False

    def resume(self, stored: tuple[float, str | None] | None) -> None:
        """Continue from the copy in the last stored step."""
        self.latest, self._is_due = stored or self.latest, True

    def restore(self) -> None:
        """Report that copy, unless it is shown already or the workflow has reported since."""
        if self._is_due and self.latest is not None and self.latest != self._shown:
            self._job.progress(*self.latest)


class RunOutput(Protocol):
    """What a run needs from its job's output. See `OutputWriter`."""

    @property
    def is_at_checkpoint(self) -> bool: ...

    def begin_step(self) -> int: ...

    def mark(self) -> int: ...

    def retract(self, to: int) -> int: ...

    def rewind(self, to: int) -> None: ...

    def finalize(self, position: int) -> list[tuple[bytes, bytes]]: ...


class _NoOutput:
    """Takes the place of the `OutputWriter` in a workflow that declares no output."""

    is_at_checkpoint = False

    def begin_step(self) -> int:
        return 0

    def mark(self) -> int:
        return 0

    def retract(self, to: int) -> int:
        return to

    def rewind(self, to: int) -> None:
        pass

    def finalize(self, position: int) -> list[tuple[bytes, bytes]]:
        return []


def output_of(job: Job) -> RunOutput:
    """Return the job's writer, or one that does nothing."""
    return job._output if isinstance(job._output, OutputWriter) else _NoOutput()
