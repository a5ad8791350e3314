"""Detects a run that makes the stored calls in another order, and so would give a stored value to another input."""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from telha_queue.worker import Job
from telha_queue.workflows.inputs import (
    Call,
    Sample,
    arguments_of,
    bounded,
    call_digest,
    canonical,
    join_digest,
    split_digest,
)
from telha_queue.workflows.steps import Step

_WATCHED_STRAYS = 8


def has_input(step: Step, digest: str) -> bool:
    """Whether a digest matches as much of a step's input as was stored."""
    if step.checksum:
        return digest == join_digest(step.input, step.checksum)
    return step.input in (digest, "") or step.input == split_digest(digest)[0]


class InputOrder:
    """The calls of one run whose input differs from that of their stored step. No method blocks.

    The stored input is then *displaced*, and the call's is a *stray*. The calls are reordered if a displaced input
    appears at another position, unless it is a stray that this run's own steps have since changed: by resetting
    `job.attempt`, or by modifying an argument. Inputs are digests, and are compared among steps of one name.
    Each is compared both with and without its checksum, since older steps have none.
    """

    def __init__(self, job: Job) -> None:
        self.has_read_attempt = False
        """Whether the code between the steps has read `job.attempt`."""
        self._job = job
        self._first_attempt = job.record.attempts + 1
        self._displaced: dict[tuple[str, str], int] = {}
        """The numbers of their steps, by name and input."""
        self._strays: set[tuple[str, str]] = set()
        self._stray_calls: deque[Call] = deque(maxlen=_WATCHED_STRAYS)
        self._watched: Sequence[tuple[Any, str]] = ()
        self._originals: dict[int, tuple[Any, str]] = {}
        """By id, each argument that steps have changed, and its text before they did."""

    def displace(self, step: Step, given: str, call: Call | None) -> str | None:
        """Record that a stored step goes to a call with another input. Returns the same as `reordering`."""
        stored_keys, given_keys = _keys(step.name, join_digest(step.input, step.checksum)), _keys(step.name, given)
        displaced, strays = stored_keys - given_keys, given_keys - stored_keys
        self._displaced.update(dict.fromkeys(displaced, step.number))
        self._strays |= strays
        if call is not None:
            self._stray_calls.append(call)
        return self._reordering(step.name, (displaced & self._strays) or strays)

    def reordering(self, name: str, digest: str) -> str | None:
        """Return an error message if this input is displaced."""
        return self._reordering(name, _keys(name, digest)) if self._displaced else None

    def _reordering(self, name: str, keys: set[tuple[str, str]]) -> str | None:
        if (number := min((self._displaced[key] for key in keys if key in self._displaced), default=None)) is None:
            return None
        hint = "read job.attempt only inside the step, " if self.has_read_attempt else ""
        return (
            f"the calls of step {name!r} are in another order than before, so the value of step {number} would go "
            f"to another input; {hint}sort the items of the loop"
        )

    def excuse(self, name: str, digest: str, call: Call | None) -> None:
        """Forget that a call's input is displaced, if it is a stray that steps have changed."""
        if call is None or not self._displaced or not (keys := _keys(name, digest) & self._displaced.keys()):
            return
        if any(_keys(name, earlier) & self._strays for earlier in self._earlier_digests(call)):
            for key in keys:
                del self._displaced[key]

    def _earlier_digests(self, call: Call) -> Iterator[str]:
        """Yield the digests that a call may have had before this run's steps."""
        if self.has_read_attempt and self._first_attempt > 1 and not self._job.record.attempts:
            yield from _digests_with(call, 1, self._first_attempt)
        yield _digest_before(call, self._originals)

    def before_step(self, call: Call | None) -> None:
        """Watch the objects that a step is given, and those of the latest strays, which it may reach in other ways."""
        if call is not None and self._displaced:
            objects = {id(value): value for each in (call, *self._stray_calls) for value in _objects_of(each)}
            self._watched = [(value, _text_of(value)) for value in objects.values()]

    def after_step(self) -> None:
        """Record which of them it has changed."""
        arguments, self._watched = self._watched, ()
        for value, text in arguments:
            if _text_of(value) != text:
                self._originals.setdefault(id(value), (value, text))


def _keys(name: str, digest: str) -> set[tuple[str, str]]:
    """Return the keys of an input with and without its checksum."""
    return {(name, digest), (name, split_digest(digest)[0])}


def _digests_with(call: Call, old: int, new: int) -> Iterator[str]:
    """Yield the digests that a call would have if one argument that is `old` were `new`."""
    function, args, kwargs = call
    for index, value in enumerate(args):
        if type(value) is int and value == old:
            yield call_digest(function, (*args[:index], new, *args[index + 1 :]), kwargs)
    for name, value in kwargs.items():
        if type(value) is int and value == old:
            yield call_digest(function, args, {**kwargs, name: new})


def _objects_of(call: Call) -> list[Any]:
    """Return a call's arguments, and the object of its method."""
    args, kwargs = arguments_of(*call)
    return [getattr(call[0], "__self__", None), *args, *kwargs.values()]


def _text_of(value: Any) -> str:
    """Return the JSON of a small argument, or the `Sample` of a large one."""
    value = bounded(value)
    return value if isinstance(value, Sample) else canonical(value)


def _digest_before(call: Call, originals: Mapping[int, tuple[Any, str]]) -> str:
    """Return the digest that a call had before its arguments changed. `originals` has their earlier texts by id."""

    def restore(value: Any) -> Any:
        if id(value) not in originals:
            return value
        if isinstance(text := originals[id(value)][1], Sample):
            return text
        decoded = json.loads(text)
        return decoded if canonical(decoded) == text else json.loads(text, object_hook=_with_integer_keys)

    args, kwargs = arguments_of(*call)
    return call_digest(None, (*map(restore, args),), {name: restore(value) for name, value in kwargs.items()})


def _with_integer_keys(members: dict[str, Any]) -> dict[Any, Any]:
    """They sort in another order than their strings."""
    with suppress(ValueError):
        return {int(key): member for key, member in members.items()}
    return members
