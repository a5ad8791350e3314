"""Tells a changed argument from a changed class. A *layout* is the digest of the names of a class's fields.

A deploy that adds or removes a field changes the digest of every argument that contains that class. A step therefore
stores the layouts of its arguments, and its input is compared only while they are the same.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import lru_cache
from typing import Any

from telha_queue._internal._arguments import samples
from telha_queue.job import JobSpec
from telha_queue.workflows.inputs import SCALARS, Call, arguments_of, value_digest
from telha_queue.workflows.values import extra_fields_of, fields_of

_SPECS_PER_KIND = 8
_DIGEST_CHARACTERS = 8


def layouts_of(call: Call) -> dict[str, str]:
    """Return the layouts in a call's arguments, by the name of the class. A spec has one for its kind."""
    args, kwargs = arguments_of(*call)
    if not kwargs and SCALARS.issuperset(map(type, args)):
        return {}
    names: defaultdict[str, set[str]] = defaultdict(set)
    specs: Counter[str] = Counter()

    def record_fields(value: object) -> dict[str, Any] | None:
        if (fields := fields_of(value)) is not None:
            names[type(value).__name__].update(fields.keys() - (extra_fields_of(value) or ()))
        return fields

    for argument in (*args, *kwargs.values()):
        with suppress(Exception):  # a field cannot be read, or a payload is not JSON
            if not isinstance(argument, JobSpec):
                samples(argument, record_fields)  # reads the same members as the call's digest
            elif specs[argument.kind] < _SPECS_PER_KIND:
                specs[argument.kind] += 1
                json.loads(argument.payload, object_hook=names[argument.kind].update)
    return {owner: _digest(frozenset(fields)) for owner, fields in names.items()}


def spec_call(specs: Iterable[JobSpec]) -> Call:
    """Return the call of a step that enqueues jobs."""
    return None, tuple(specs), {}


def is_comparable(stored: Mapping[str, str] | None, call: Call) -> bool:
    """Whether equal arguments must have the stored digest. A step of release 0.7.0 has no layouts."""
    return stored is not None and all(stored.get(owner, each) == each for owner, each in layouts_of(call).items())


@lru_cache(1024)
def _digest(fields: frozenset[str]) -> str:
    return value_digest(fields)[:_DIGEST_CHARACTERS]
