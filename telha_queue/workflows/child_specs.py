"""Turns the specs that a workflow gives to a gather into the jobs that it enqueues."""

from __future__ import annotations

from collections.abc import Mapping

from telha_queue.config import ADMITTED_HEADER, TRACE_HEADERS
from telha_queue.facade import arguments as check
from telha_queue.facade.framework_tasks import CALL_HEADER, ID_HEADER
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.scope import Scope
from telha_queue.workflows.children import TaskSpec, scope_of
from telha_queue.workflows.inputs import spec_digest
from telha_queue.workflows.replay import InvalidStep

_PRIORITY, _KEY, _HEADERS = map(JobSpec._fields.index, ("priority", "idempotency_key", "headers"))
_DEFAULT_PRIORITY = JobSpec._field_defaults["priority"]
_OWN_HEADERS = (*TRACE_HEADERS, ID_HEADER, CALL_HEADER)
"""These describe one job, like those that begin with "telha-"."""


def checked_digest(label: str, spec: JobSpec, scope: Scope) -> bytes:
    """Return the digest of a child's spec. Raises InvalidStep if a child cannot have its options."""
    if not isinstance(spec, JobSpec):
        raise InvalidStep(f"each child of {label} must be a task's spec(...), not {type(spec).__name__}")
    if spec.idempotency_key is not None:
        raise InvalidStep(f"a child of {label} has an idempotency key; remove it, or share work with a unique key")
    if isinstance(spec.unique, Unique) and spec.unique.on_conflict != "return":
        raise InvalidStep(
            f"a child of {label} has on_conflict={spec.unique.on_conflict!r}, but it can only share the job that "
            "holds its unique key; omit on_conflict"
        )
    if (own := scope_of(spec, scope)) != scope:
        raise InvalidStep(f"a child of {label} has scope {own}; children run in the workflow's scope")
    if isinstance(spec, TaskSpec) and not hasattr(spec, "decode_result"):
        raise InvalidStep(f"a child of {label} was serialized, and cannot decode its result; call spec(...) here")
    return spec_digest(spec)


def admitted(spec: JobSpec) -> JobSpec:
    """Exempt a job from `waiting` limits. The header does not count against a job's maximum."""
    headers = spec.headers or {}
    if not isinstance(headers, Mapping):  # the enqueue says what is wrong
        return spec
    return spec._replace(headers={**headers, ADMITTED_HEADER: "1"})


class Inheritance:
    """What a workflow passes on to its children: its priority and its headers."""

    def __init__(self, parent: JobRecord) -> None:
        self._priority = parent.priority
        self._headers = {
            name: value
            for name, value in parent.headers.items()
            if not name.startswith("telha-") and name not in _OWN_HEADERS
        }

    def child(self, spec: JobSpec, key: str) -> JobSpec:
        """Return a plain `JobSpec` with this idempotency key, in a fraction of the time of `_make` and `_replace`."""
        fields = [*spec]
        fields[_KEY] = key
        if spec.priority == _DEFAULT_PRIORITY and not getattr(spec, "has_priority", False):
            fields[_PRIORITY] = self._priority
        if spec.headers is None:
            fields[_HEADERS] = self._headers or None
        elif isinstance(spec.headers, Mapping):  # otherwise the enqueue says what is wrong
            fields[_HEADERS] = self._merged(spec.headers)
        return tuple.__new__(JobSpec, fields)

    def _merged(self, own: Mapping[str, str]) -> dict[str, str]:
        """Add the inherited headers that fit beside a child's own."""
        headers = {name: value for name, value in own.items() if name != ADMITTED_HEADER}  # copied from the workflow
        for name, value in self._headers.items():
            if name not in headers and check.has_room_for_header(headers, name, value):
                headers[name] = value
        return headers
