"""`telha jobs signal` and `counts`, and the parts of `telha jobs show` that describe a workflow or its child.

`telha_queue.workflows` loads the worker runtime, so it is imported only for the jobs that need it.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import UUID

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.by_id import find_job_or_task
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import ExplicitScope, queue_options
from telha_queue.errors import PermissionDenied
from telha_queue.render import agents, describe, parse, scopes, workflows
from telha_queue.render.text import clipped, duration, plural, size, timestamp

if TYPE_CHECKING:
    from telha_queue.job import JobRecord
    from telha_queue.queue import Queue
    from telha_queue.scope import Scope

_LISTED_CHILDREN = 20
_VALUE_CHARS = 60
_LINE_CHARS = 500


class WorkflowParts(NamedTuple):
    """What `telha jobs show` adds for workflows. All are empty for an ordinary job."""

    parent_id: UUID | None
    status: workflows.WorkflowStatus | None
    children: workflows.Children | None
    waits: dict[UUID, str]
    """What each listed child waits for, if it is a workflow."""

    @classmethod
    def read(cls, queue: Queue, job: JobRecord, step: int | None, first_child: int) -> WorkflowParts:
        """Read the steps from number `step`, and its children. By default, the last steps and the open one's."""
        if step is None and job.idempotency_key is None and not workflows.has_rows(queue, job):
            return cls(None, None, None, {})
        from telha_queue.workflows import parent_id
        from telha_queue.workflows.status import read_children, read_status

        status = read_status(queue, job, step)
        children = status.children if status else None
        if step is not None and (status is None or not status.steps):
            raise exits.CommandError(f"job {job.job_id} has no step {step}; omit --step", exits.REJECTED)
        if step is not None and status is not None:
            first = status.steps[0]
            has_children = first.type in ("gather", "first")
            children = read_children(queue, job, first.number, first_child) if has_children else None
        listed = children.rows[:_LISTED_CHILDREN] if children else []
        waits = {row.job.job_id: workflows.listed_wait(queue, row.job, tables.now_us()) for row in listed if row.job}
        return cls(parent_id(job), status, children, waits)

    def as_json(self, scope: Scope) -> dict[str, Any]:
        """Return the fields to add to the job's JSON."""
        fields: dict[str, Any] = {} if self.parent_id is None else {"parent_id": str(self.parent_id)}
        if self.status is not None:
            children = self.children and workflows.children_as_json(self.children, scope)
            fields["workflow"] = workflows.as_json(self.status) | {"children": children}
        return fields

    def fields(self) -> list[tuple[str, str]]:
        """Return the (label, value) rows to add to the job's."""
        rows = [] if self.parent_id is None else [("parent", str(self.parent_id))]
        if self.status is not None and self.status.activity and not self.status.is_suspended:
            rows.append(("workflow", self.status.activity))
        if self.status is not None and self.status.retry is not None:
            rows.append(("retry", str(self.status.retry)))
        if self.status is not None and (tokens := workflows.usage_summary(self.status)):
            rows.append(("usage", tokens))
        if self.children is not None:
            rows.append(
                ("children", f"of step {self.children.step.number}: {workflows.children_summary(self.children)}")
            )
        return rows

    def tables(self, now_us: int) -> list[tables.Table]:
        """Return the tables of steps, children and signals that have any rows."""
        if self.status is None:
            return []
        steps = _step_rows(self.status.steps) + _running_rows(self.status)
        listed = self.children.rows if self.children else []
        children = [_child_row(child, now_us, self.waits) for child in listed[:_LISTED_CHILDREN]]
        if len(listed) > _LISTED_CHILDREN:
            children.append(tables.Row((), f"and {len(listed) - _LISTED_CHILDREN} more, which --json lists"))
        signals = [tables.Row((name, timestamp(at), _summary(value))) for name, at, value in self.status.signals]
        if self.status.has_more_signals:
            signals.append(tables.Row((), "and more"))
        parts = [
            tables.Table(("#", "TYPE", "NAME", "STATE", "DURATION", "DETAIL"), steps, right=(0, 4), state=3),
            tables.Table(("CHILD", "ID", "STATE", "KIND"), children, right=(0,), state=2),
            tables.Table(("UNCONSUMED SIGNAL", "SENT", "VALUE"), signals),
        ]
        return [table for table in parts if table.rows]

    def print_hints(self, job_id: UUID) -> None:
        """Print the commands that show the steps and children that were left out, and the one that retries."""
        hints: dict[str, tuple[object, ...]] = {}
        if self.status is not None and self.status.steps and (first := self.status.steps[0].number) > 1:
            hints["earlier steps"] = (max(first - workflows.PAGE_STEPS, 1),)
        if self.status is not None and self.status.next_step is not None:
            hints["later steps"] = (self.status.next_step,)
        if self.children is not None and self.children.next is not None:
            hints["later children"] = (self.children.step.number, "--child", self.children.next)
        for label, args in hints.items():
            click.echo(f"{label}: {command_hint('jobs', 'show', job_id, '--step', *args)}", err=True)
        if self.status is not None and self.status.retry is not None:
            number = self.status.retry.step.number
            retry = command_hint("jobs", "retry", job_id, "--from-step", number)
            click.echo(f"to retry from step {number}: {retry}", err=True)


def _step_row(step: workflows.StepStatus) -> tables.Row:
    took = "" if step.duration_us is None else duration(step.duration_us)
    reply, result, usage = step.agent
    value = None if reply or result or step.value is None else _summary(step.value)
    detail = ", ".join(filter(None, (workflows.step_note(step), value, usage and str(usage), reply and reply.warning)))
    cells = str(step.number), step.type, step.name, step.label, took, detail
    return tables.Row(cells, step.error or "", [*_conversation(step.agent)])


def _step_rows(steps: list[workflows.StepStatus]) -> list[tables.Row]:
    """A request's input to the model precedes its row, below the previous step if there is one."""
    rows = [tables.Row(())]
    for step in steps:
        if (reply := step.agent.reply) is not None:
            lines = [_line(f"rejected {each.subject}", each.reason) for each in reply.rejected]
            lines += [_line("user", reply.prompt)] if reply.prompt else []
            rows[-1] = rows[-1]._replace(lines=[*rows[-1].lines, *lines])
        rows.append(_step_row(step))
    return rows if rows[0].lines else rows[1:]


def _running_rows(status: workflows.WorkflowStatus) -> list[tables.Row]:
    if status.next_step is not None:  # they follow the last stored step
        return []
    rows = [tables.Row(("", "step", each.name, "running", duration(each.duration_us), "")) for each in status.running]
    if status.running_count > len(rows):
        rows.append(tables.Row((), f"and {plural(status.running_count - len(rows), 'more running step')}"))
    return rows


def _conversation(step: agents.AgentStep) -> Iterator[str]:
    if (reply := step.reply) is not None:
        if reply.text:
            yield _line("model", reply.text)
        yield from (_line("calls", str(call)) for call in reply.tool_calls)
        if reply.omitted_calls:
            yield f"and {plural(reply.omitted_calls, 'more call')}"
    if (result := step.tool_result) is not None and result.text:
        yield _line("result" if result.outcome == "returned" else "reason", result.text)


def _line(label: str, text: str) -> str:
    """Join the lines of a text, so that a model cannot imitate a row of the table."""
    return f"{label}: {clipped(' '.join(text.split()), _LINE_CHARS)}"


def _child_row(child: workflows.Child, now_us: int, waits: dict[UUID, str]) -> tables.Row:
    if (job := child.job) is None:
        return tables.Row((str(child.position), "", child.label, ""))
    status = describe.status_note(job, now_us, wait=waits[job.job_id])
    note = "; ".join(filter(None, (status, describe.error_line(job))))
    return tables.Row((str(child.position), str(job.job_id), child.label, job.kind), note)


def _summary(value: workflows.Value) -> str:
    return f"{size(value.size_bytes)}: {value.preview(_VALUE_CHARS)}"


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.argument("name")
@click.argument("text", metavar="[VALUE]", default="true")
@click.option(
    "--scope",
    cls=ExplicitScope,
    metavar="SCOPE",
    type=arguments.scope,
    help="The workflow's scope, for a token that may not read jobs.",
)
@click.option("--idempotency-key", metavar="KEY", help="Send nothing if a signal to this workflow has this key.")
def signal(
    path: str | None,
    as_json: bool,
    job_id: UUID,
    name: str,
    text: str,
    scope: Scope | None,
    idempotency_key: str | None,
) -> None:
    """Send a signal to a workflow, and print the ID of the job that delivers it.

    VALUE is JSON other than null, and defaults to true. The workflow's next wait for NAME receives it.
    """
    from telha_queue.workflows import send_signal

    value = arguments.json_value(text)
    with open_queue(path) as queue:
        try:
            scope = scope or queue.find(job_id).scope
        except PermissionDenied as error:
            raise exits.CommandError(f"{error}; pass the workflow's --scope", exits.REJECTED) from None
        job = send_signal(queue, scope, job_id, name, value, idempotency_key=idempotency_key)
        fields = {**describe.as_json(job, scopes.ScopeNames.of(queue)[job.scope]), "is_new": job.is_new}
    click.echo(json.dumps(fields) if as_json else str(job.job_id))


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@click.option("--step", metavar="STEP", help="Only the gather with this number or name.")
def counts(path: str | None, as_json: bool, id_text: str, step: str | None) -> None:
    """Count a workflow's children by state.

    While a gather of more than 1,000 children is open, this shows the last count of a worker, and its time.
    """
    from telha_queue.workflows import count_children

    with open_queue(path) as queue:
        job = find_job_or_task(queue, id_text)
        found = count_children(queue, job, None if step is None else parse.step_of(step))
    if not found.total:  # no error, because the workflow may yet reach the step
        where = "" if step is None else f" in step {step!r}"
        hint = command_hint("jobs", "show", job.job_id)
        click.echo(f"the job has no children{where}; to see the steps that it has reached: {hint}", err=True)
    if as_json:
        click.echo(json.dumps(found.as_json()))
    else:
        states = ", ".join(f"{count:,} {state}" for state, count in found.by_state.items())
        click.echo(f"{states}; {found.total:,} in total at {timestamp(found.counted_at)}")
