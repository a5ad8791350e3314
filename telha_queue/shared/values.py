"""The closed set of types that the shared-mode protocol sends as a type name followed by fields."""

from __future__ import annotations

from collections.abc import Callable
from operator import attrgetter
from pathlib import PosixPath
from typing import Any
from uuid import UUID

from telha_queue import errors
from telha_queue.engines.interface import DataWrite, FailureInfo, JobGroup, JobUpdate, LimitSpec, NewJob, OverrideSpec
from telha_queue.job import Cause, DeadJob, Exact, JobState, ReapReport, Recovered
from telha_queue.model.transitions import Command, Operation
from telha_queue.reports import (
    Changes,
    Finding,
    FindingKind,
    FsckReport,
    JobChange,
    Pause,
    SnapshotReport,
    WorkerInfo,
    WorkerSchedule,
)
from telha_queue.scope import Scope

_NAMED_TUPLES = (
    *(DataWrite, FailureInfo, JobGroup, JobUpdate, LimitSpec, OverrideSpec),
    *(Changes, DeadJob, Finding, FsckReport, JobChange, Pause, ReapReport, Recovered, SnapshotReport),
    *(WorkerInfo, WorkerSchedule),
)
_SHORT_COMMAND_FIELDS = 8
_PROGRESS_COMMAND_FIELDS = Command._fields.index("progress") + 1
_CAUSE_FIELD = Command._fields.index("cause")
_DEFAULTS_AFTER_SHORT = Command(Operation.EXTEND)[_SHORT_COMMAND_FIELDS:]
_DEFAULTS_AFTER_PROGRESS = Command(Operation.EXTEND)[_PROGRESS_COMMAND_FIELDS:]


def _command_fields(command: Command) -> tuple[object, ...]:
    """Most commands need only their first fields, and ext/python/direct_requests.pxd reads the two shorter forms.

    The operation is sent as a number. An owner rejects an unknown number, but disconnects on an unknown member.
    """
    operation = int(command.operation) if type(command.operation) is Operation else command.operation
    if command[_SHORT_COMMAND_FIELDS:] == _DEFAULTS_AFTER_SHORT:
        return (operation, *command[1:_SHORT_COMMAND_FIELDS])
    if command[_PROGRESS_COMMAND_FIELDS:] == _DEFAULTS_AFTER_PROGRESS:
        cause = int(command.cause) if type(command.cause) is Cause else command.cause
        return (operation, *command[1:_CAUSE_FIELD], cause, *command[_CAUSE_FIELD + 1 : _PROGRESS_COMMAND_FIELDS])
    return (operation, *command[1:])


_FIELDS: dict[type, Callable[[Any], tuple[object, ...]]] = {
    **dict.fromkeys(_NAMED_TUPLES, tuple),
    **dict.fromkeys((Cause, FindingKind, JobState, Operation), lambda member: (member.value,)),
    **dict.fromkeys((Exact, PosixPath, UUID), lambda value: (str(value),)),
    Command: _command_fields,
    Scope: attrgetter("key", "name"),
    NewJob: attrgetter(
        *("kind", "payload", "priority", "not_before", "idempotency_key", "max_attempts", "headers", "expires_at"),
        *("unique", "depends_on", "dependency_policy", "group", "cost", "max_wait_us", "timing"),
    ),
}
"""For each type, a function that returns the arguments of its constructor."""
_TYPES = {cls.__name__: cls for cls in _FIELDS}
_ERRORS = {
    name: cls for name, cls in vars(errors).items() if isinstance(cls, type) and issubclass(cls, errors.JobError)
}


def to_fields(value: object) -> tuple[object, ...]:
    """Return the name of a value's type, followed by its fields. Raises TypeError for an unsupported type."""
    cls = type(value)
    if cls in _FIELDS:
        return (cls.__name__, *_FIELDS[cls](value))
    if isinstance(value, errors.JobError):
        return next(base.__name__ for base in cls.__mro__ if base.__name__ in _ERRORS), value.args, vars(value)
    raise TypeError(f"a {cls.__name__} cannot be sent to another process")


def from_fields(name: str, *fields: Any) -> object:
    """Reverse `to_fields`. Raises ValueError or TypeError if the name or the fields are invalid."""
    try:
        if name in _TYPES:
            return _TYPES[name](*fields)
        cls = _ERRORS[name]
    except (AttributeError, KeyError, OverflowError):
        raise ValueError(f"{errors.short_repr(name)} is not a known type, or its fields are invalid") from None
    args, attributes = fields
    if type(args) is not tuple:
        raise TypeError("the arguments of an error must be a tuple")
    error = cls.__new__(cls, *args)  # the constructor would format the message again
    vars(error).update(**attributes)
    return error
