"""A workflow's status as operators see it, as text and JSON. `telha_queue.workflows.status` reads it."""

from __future__ import annotations

from collections import Counter
from typing import Any, NamedTuple

from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import PermissionDenied
from telha_queue.facade.unfinished import suspension_of
from telha_queue.job import JobRecord, JobState
from telha_queue.model.workflow_rows import RowKeys
from telha_queue.render import agents, describe
from telha_queue.render.text import clipped, duration, excerpt, timestamp
from telha_queue.scope import Scope

PAGE_STEPS = 25
PAGE_CHILDREN = 200
"""Each child costs one read."""
MAX_STEP = 2**32 - 2
"""The highest number of a step."""
CHILD_STATES = ("dead", "leased", "pending", "completed", "purged")
"""In the order in which children are listed."""
_PREVIEW_CHARS = 200


class Value(NamedTuple):
    """The start of the JSON of a step's value or of a signal."""

    head: bytes
    size_bytes: int

    def preview(self, chars: int = _PREVIEW_CHARS) -> str:
        """Return at most `chars` characters."""
        return clipped(self.head[: 4 * chars + 4].decode(errors="replace"), chars)


class StepStatus(NamedTuple):
    """A step. Fields that are not described here are those of `Step`, with texts of bounded length."""

    number: int
    state: str
    """One of "completed", "timed out", "waiting", "failed", "handled" (the workflow caught its error), "stopped" (the
    workflow ended during it), "discarded" (it will run again) and "unreadable"."""
    type: str = ""
    name: str = ""
    started_at: int | None = None
    ended_at: int | None = None
    duration_us: int | None = None
    """So far, if the step is waiting. That of a failed step lasts until its attempt ended."""
    until: int | None = None
    signals: tuple[str, ...] = ()
    received: str | None = None
    children: int = 0
    error: str | None = None
    value: Value | None = None
    expects: str | None = None
    agent: agents.AgentStep = agents.NOT_AN_AGENT

    @property
    def label(self) -> str:
        """Like `state`, but the outcome of a tool that has completed without a result, such as "rejected"."""
        result = self.agent.tool_result
        return result.outcome if result and self.state == "completed" and result.outcome != "returned" else self.state

    @property
    def may_run_again(self) -> bool:
        """Whether a dead workflow can be retried from this step."""
        return self.type != "restart" and self.state not in ("discarded", "unreadable")

    @property
    def title(self) -> str:
        """Such as "step 3 (publish)"."""
        return f"step {self.number} ({self.name})" if self.name else f"step {self.number}"


class RunningStep(NamedTuple):
    """A step that has been running for some seconds. It gets its number when it is stored."""

    name: str
    started_at: int
    duration_us: int


class RetryAdvice(NamedTuple):
    """The step from which to retry a dead workflow, because a plain retry cannot help."""

    step: StepStatus

    def __str__(self) -> str:
        step = self.step
        if step.type == "defer":
            reason = f"This workflow cannot resume past {step.title}, because its deferred job may have run."
        elif step.error is not None:
            reason = f"A plain retry would replay the stored error of {step.title}, which the workflow has handled."
        elif step.agent.reply is not None:
            reason = f"A plain retry would replay the stored reply of {step.title}, without asking the model."
        elif step.label == "rejected":
            reason = f"A plain retry would replay the stored rejection of {step.title}, without calling the tool."
        else:
            reason = f"A plain retry would replay the stored outcome of {step.title}."
        return f"{reason} A retry from that step runs it and all later steps again."


class Signal(NamedTuple):
    """A signal that no wait has consumed."""

    name: str
    sent_at: int
    value: Value


class Child(NamedTuple):
    """A child of a gather."""

    position: int
    job: JobRecord | None
    """None if it has been purged."""

    @property
    def state(self) -> str:
        """One of `CHILD_STATES`."""
        return "purged" if self.job is None else describe.state_of(self.job)

    @property
    def label(self) -> str:
        """Like `state`, but "cancelled" for a cancelled child."""
        return self.state if self.job is None else describe.state_label(self.job)


class Children(NamedTuple):
    """The enqueued children of a gather within a range of positions."""

    step: StepStatus
    positions: range
    rows: list[Child]
    """In the order of `CHILD_STATES`, then by position."""
    next: int | None
    """The first position of the next range, or None if no later child has been enqueued."""

    @property
    def counts(self) -> dict[str, int]:
        """The number of rows in each state that has any."""
        return Counter(child.state for child in self.rows)


class ChildCounts(NamedTuple):
    """The progress of a workflow's children."""

    by_state: dict[JobState, int]
    """As in `Queue.counts`. A child that is not yet enqueued is pending."""
    total: int
    counted_at: int
    """The time of the oldest count that is included, in microseconds since the Unix epoch."""

    def as_json(self) -> dict[str, int]:
        """Return a JSON object with a key for each state."""
        by_name = {str(state): count for state, count in self.by_state.items()}
        return {**by_name, "total": self.total, "counted_at": self.counted_at}


class WorkflowStatus(NamedTuple):
    """What a workflow is doing, and one page of its steps."""

    activity: str
    """Such as "waits for signal approved". Empty if the job's state says it all."""
    is_suspended: bool
    """Whether the job is delayed because a step is waiting. If so, `activity` says more than its due time."""
    last_step: int
    """The number of the last step, or 0."""
    steps: list[StepStatus]
    next_step: int | None
    """Where the next page starts, or None on the last page."""
    open_step: StepStatus | None
    """The step that has not ended, even if it is on another page."""
    children: Children | None
    """If `open_step` is a gather, its first children, and up to 100 later ones that are dead."""
    signals: list[Signal]
    has_more_signals: bool
    has_restarted: bool = False
    """Whether a restart has discarded earlier steps. It is determined only if `usage` is not None."""
    retry: RetryAdvice | None = None
    running: tuple[RunningStep, ...] = ()
    """The ten oldest, whichever page `steps` is."""
    running_count: int = 0
    counts: ChildCounts | None = None
    """Of all the children of `open_step`, if that is a gather."""

    @property
    def usage(self) -> agents.Usage | None:
        """The tokens of `steps`, or None if none of them has used a model."""
        return agents.total(step.agent.usage for step in self.steps)


def has_rows(queue: Any, job: JobRecord) -> bool:
    """Return whether a job has stored or running steps, or signals, that the caller may read. Costs one read."""
    keys = RowKeys(job.scope.key, job.job_id)
    try:
        first_rows = queue.data(STEPS_FAMILY).scan(keys.prefix, limit=1)
        return any(key <= keys.running_steps for key, _ in first_rows)  # output sorts later
    except PermissionDenied:
        return False


def wait_of(status: WorkflowStatus | None) -> str:
    """Return what a suspended workflow waits for, to be shown instead of its due time. Empty for any other job."""
    return status.activity if status is not None and status.is_suspended else ""


def listed_wait(queue: Any, job: JobRecord, now_us: int) -> str:
    """Like `wait_of`, in short and from at most one read, for a row of a list.

    It includes a workflow that lingers, and omits a suspended sleep, which has a due time.
    """
    if job.state is not JobState.LEASED and (job.not_before or 0) <= now_us:
        return ""
    try:
        wait = suspension_of(job, queue.data(STEPS_FAMILY))
    except PermissionDenied:
        return ""
    if wait is None:
        return ""
    if wait.is_sleep:
        return f"wakes in {duration(max((wait.until or 0) - now_us, 0))}"
    names = excerpt(" or ".join(wait.signals), _PREVIEW_CHARS)
    timeout = "" if wait.until is None else f", times out in {duration(max(wait.until - now_us, 0))}"
    return f"waits for signal {names}{timeout}" if wait.signals else f"waits for its children{timeout}"


def wait_phrase(step: StepStatus, now_us: int, children_phrase: str = "") -> str:
    """Describe a step that is waiting."""
    if step.type in ("start", "defer"):
        return "waits for room in the backlog"
    until = ""
    if step.until is not None:
        left = f", in {duration(step.until - now_us)}" if step.until > now_us else ""
        until = f"until {timestamp(step.until)}{left}"
    if step.type == "sleep":
        return f"sleeps {until}"
    return ", ".join(filter(None, (children_phrase or f"waits for signal {' or '.join(step.signals)}", until)))


def running_phrase(oldest: RunningStep, count: int) -> str:
    """Describe the steps that are running."""
    name, age = f'"{oldest.name}"', duration(oldest.duration_us)
    if count > 1:
        return f"is running {count:,} steps; the oldest, {name}, began {age} ago"
    return f"has been running the step {name} for {age}"


def step_note(step: StepStatus) -> str:
    """Return what a step's type, name and state leave out, apart from its value and error. May be empty."""
    until = f"until {timestamp(step.until)}" if step.state == "waiting" and step.until is not None else ""
    if step.type in ("gather", "first"):
        return ", ".join(filter(None, ("1 child" if step.children == 1 else f"{step.children:,} children", until)))
    if step.received is not None:
        return f"received {step.received}"
    return ", ".join(filter(None, (until, step.expects and f"expects {step.expects}")))


def usage_summary(status: WorkflowStatus) -> str:
    """Total the tokens of the steps on a page, and say what that leaves out. Empty if no step has used a model."""
    if (usage := status.usage) is None:
        return ""
    text, first, last = str(usage), status.steps[0].number, status.steps[-1].number
    if first > 1 or last < status.last_step:
        text += f" in steps {first:,} to {last:,} of {status.last_step:,}; the other steps are not counted"
    return f"{text}; a restart has discarded earlier steps, which are not counted" if status.has_restarted else text


def children_summary(children: Children) -> str:
    """Count children by state, and name their positions unless they are all of the gather's."""
    labels = Counter(child.label for child in children.rows if child.position in children.positions)
    counts = ", ".join(f"{count} {label}" for label, count in labels.items()) or "none enqueued"
    if len(children.positions) in (0, children.step.children):
        return counts
    return f"{counts} at positions {children.positions[0]} to {children.positions[-1]} of {children.step.children:,}"


def as_json(status: WorkflowStatus | None) -> dict[str, Any]:
    """Return a status as a JSON object, without the children. None stands for a job that has no steps or signals."""
    status = status or WorkflowStatus("", False, 0, [], None, None, None, [], False)
    return {
        "activity": status.activity or None,
        "last_step": status.last_step,
        "steps": [*map(_step_as_json, status.steps)],
        "next": status.next_step,
        "signals": [*map(_with_preview, status.signals)],
        "has_more_signals": status.has_more_signals,
        "running": [each._asdict() for each in status.running],
        "running_count": status.running_count,
        "usage": None if (usage := status.usage) is None else usage._asdict() | {"has_restarted": status.has_restarted},
        "retry_step": None if status.retry is None else status.retry.step.number,
    }


def children_as_json(children: Children, scope: Scope) -> dict[str, Any]:
    """Return children as a JSON object. `scope` is the workflow's scope with its name resolved."""
    items = [
        {"position": position, "job": None if job is None else describe.as_json(job, scope)}
        for position, job in children.rows
    ]
    return {"step": children.step.number, "total": children.step.children, "items": items, "next": children.next}


def _step_as_json(step: StepStatus) -> dict[str, Any]:
    fields = _with_preview(step)
    del fields["agent"]
    return fields | step.agent.as_json()


def _with_preview(row: StepStatus | Signal) -> dict[str, Any]:
    fields, value = row._asdict(), row.value
    del fields["value"]
    return fields | {"value_bytes": value and value.size_bytes, "value_preview": value and value.preview()}
