"""Type stubs for ext/_worker.pyx: a job's state in a worker, its counters, and the binding of task arguments."""

import inspect
from collections.abc import Callable, Iterable, Mapping, Sequence
from enum import IntEnum
from threading import Event
from typing import Any, Self, TypeVar, final

from typing_extensions import disjoint_base

from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.tasks.completing import Completion
from telha_queue.tasks.task import AnyTask

_Job = TypeVar("_Job", bound=RunningJobBase)

class Phase(IntEnum):
    """How far a handler has got. Cancellation and the claim of the outcome can occur in any phase."""

    LEASED = 0
    """The job waits for a slot or a thread."""
    STARTING = 1
    """A job with a timeout waits for its child process or for the event loop. Other jobs skip this phase."""
    RUNNING = 2
    FINISHING = 3
    """The handler has returned or was skipped. A `RunningBatch` enters this phase in place of its members."""

class Ending(IntEnum):
    """How far a handler has got in ending its own job. A state is left only for a later one."""

    OPEN = 0
    """The handler's return value or exception decides the outcome."""
    RELEASING = 1
    """`releasing` has begun to commit. If that fails, the job keeps this state, and ends like an open one."""
    WRITTEN = 2
    """`completing` has written into the application's transaction, which may or may not commit."""
    DEFERRED = 3
    """That transaction has committed inside the block, so the worker stores the completion after the handler."""
    RELEASED = 4
    COMPLETED = 5

@disjoint_base
class JobBase:
    """The handler's side of a job. Its fields are changed by the thread that runs the handler, or calls the `Job`.

    The exceptions are `_lost`, which any thread may create and set, and `_ending`, which the writer advances too.
    """

    record: JobRecord
    """The job's record at the time of the lease."""
    is_completed: bool
    """True after `completing` has committed. The handler's return value or exception then has no effect."""
    @property
    def _ending(self) -> Ending: ...
    @property
    def _ending_record(self) -> JobRecord | None:
        """The record that `completing` or `releasing` has written. Assigning `is_completed` provides none."""
    _release_done: Event
    """Exists from `RELEASING` on, and is set when that commit has returned or raised."""
    _completion: Completion | None
    """Set before a block of `completing` advances `_ending`, and with `using` when the block begins."""
    _queue: Queue
    """None in a task's process, where `Job.queue` raises."""
    _task: AnyTask
    """None only in a `Job` that the application has constructed."""
    _lost: Any
    _confirmed_us: int
    """The queue's time before the last read that found the lease current, or 0. Any thread may set it."""
    _earlier_failures: int
    """How often a workflow's failing step or timeout has failed before this attempt, if the workflow has counted it."""
    _resources: Any
    _workflow: Any
    """The `Replay` of a running workflow."""
    _output: Any
    """The writer of the job's output, while a handler that declares output runs."""
    def __init__(self, record: JobRecord, queue: Queue | None = None, task: AnyTask | None = None) -> None: ...
    def _advance_ending(self, ending: Ending, record: JobRecord | None = None) -> None:
        """Enter a state and keep its record, if any, unless the job is already past it. Atomic."""

    @property
    def _has_written_outcome(self) -> bool:
        """Whether `_ending` has reached `WRITTEN`, so that no other write may follow under this lease."""

    @property
    def _has_committed(self) -> bool:
        """Whether `_ending` is past `WRITTEN`, so that the handler's return value or exception has no effect."""

@disjoint_base
class RunningJobBase(JobBase):
    """The worker's side of a job, grouped by the threads that change it. `Slots` defines their roles."""

    # The leaser, before the job has a slot.
    task: AnyTask
    held: Any
    share: Any

    # The thread that runs the handler. For an async job, the thread that starts it, and then the event loop.
    phase: Phase
    """Changed only by `advance`."""
    started_ns: int
    """The monotonic time of `start_clock`, or 0."""
    thread_id: int
    """The thread that runs the handler, or 0."""
    kill_process: Callable[[], object] | None
    """Kills the handler's child process, if it has one."""
    is_hung: bool
    """True while a cancelled coroutine keeps running past the cancellation timeout."""

    # The thread that reports progress. `LeaseMonitor.set_timeouts` also restarts `progressed_at`.
    progressed_at: float
    """The monotonic time of the last progress. It replaces the keeper's once the lease is lost."""
    has_progress: bool
    _progress: Any
    """The job's `ProgressBuffer`, or None until its first report."""

    # The handler's thread, the monitor or the stopper, through `LeaseMonitor.set_timeouts`.
    timeouts: tuple[float, float] | None
    """The monotonic time at which `timeout_secs` elapses, and `progress_secs`. Either may be infinite."""

    # The first thread to call `claim_outcome`: the handler's, the monitor, or one that releases the job.
    has_outcome: bool
    """True once the outcome is claimed. The monitor or the stopper sets it on a `RunningBatch`, to end its handler."""
    outcome: Any
    """`LimitedOutcomes` may leave it for another thread to set. Once submitted, only the writer replaces it."""

    # The writer.
    write_result: Any
    """After the write of the outcome, the updated record or the error."""

    # The thread of `CancellationWatcher`.
    checked_at: float
    """When its lease was last checked for a cancellation, on the monotonic clock."""
    is_interrupted: bool
    """`on_cancel` has been applied to the handler."""
    is_cancelled: bool
    """The job was cancelled during this lease, or no longer exists. Also set by a thread that finds the lease lost."""

    @classmethod
    def of_leases(
        cls,
        queue: Any,
        records: Iterable[JobRecord],
        holds: Iterable[Any],
        tasks: dict[str, Any],
        share: Any,
        now_us: int,
    ) -> list[Self]:
        """Create a job for each new lease and its hold. `tasks` has a task for each kind."""

    def advance(self, phase: Phase) -> None:
        """Enter a phase, unless the job is already past it."""

    def start_clock(self) -> None: ...
    def start_if_plain(self, plain_tasks: frozenset[Any]) -> bool:
        """If the job has one of these tasks, a valid lease and no headers, start its clock and enter `RUNNING`."""

    def running_secs(self) -> float: ...
    def claim_outcome(self) -> bool:
        """Claim the exclusive right to submit the outcome. Returns False if another caller already has. Atomic."""

    def set_outcome(self, outcome: Any) -> None:
        """Set or replace the outcome. The first call ends the job's run time."""

    def finish_if_plain(self, done: Any, max_result_bytes: int) -> bool:
        """Enter `FINISHING`. Claim and set a `Done`, and return True, unless it needs any further handling."""

def has_crashes(records: Iterable[JobRecord]) -> bool:
    """Return whether any of the jobs has crashed before."""

def longest_run_secs(jobs: Iterable[RunningJobBase]) -> float: ...
def pack_leases(jobs: Iterable[RunningJobBase]) -> bytes:
    """Return the entries of a worker's lock file."""

def result_bytes(jobs: Iterable[RunningJobBase]) -> int: ...
def split_completions(
    jobs: Iterable[_Job], done_type: type
) -> tuple[list[_Job], list[JobRecord], list[bytes | None], list[_Job]]:
    """Return the jobs to complete, their records, their results and the other jobs. Omits those already committed."""

def set_write_results(jobs: Iterable[RunningJobBase], results: Iterable[object]) -> None: ...
def split_stored(jobs: Iterable[_Job]) -> tuple[list[_Job], list[_Job]]:
    """Return the jobs whose `write_result` is a record, and the others."""

@final
class Histogram:
    count: int
    sum_secs: float
    def __new__(cls, bounds_secs: Sequence[float]) -> Self: ...
    @property
    def buckets(self) -> list[int]: ...
    def add_buckets(self, counts: Iterable[int]) -> None: ...

def count_jobs(jobs: Iterable[_Job], counters_by_kind: dict[str, Any], done_type: type) -> list[_Job]:
    """Add the durations of jobs to their kinds' counters, and count those that were completed. Returns the others."""

@final
class Binder:
    def __new__(cls, signature: inspect.Signature) -> Self: ...
    def bind(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> dict[str, Any]:
        """Return the given arguments by name, in the order of the parameters. Raises TypeError."""

    def check(self, arguments: Mapping[str, Any]) -> None:
        """Raise TypeError unless the arguments can be passed by name."""
