"""Derives the signature of a single job from a batch handler, whose parameters and return value are lists.

def embed(jobs: list[Job], text: list[str]) -> list[Vector | Exception]     the handler
def embed(job, text: str) -> Vector                                         what its codec sees
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Sequence
from types import NoneType, UnionType
from typing import Any, Union, get_args, get_origin

from telha_queue.errors import ConfigError
from telha_queue.worker.handler_annotations import evaluate


def single_job_function(
    function: Callable[..., Any], signature: inspect.Signature, keeps_result: bool
) -> Callable[..., Any]:
    """Return a placeholder function with the annotations of one job. `signature` omits the jobs. Raises ConfigError."""
    label = getattr(function, "__qualname__", repr(function))
    annotations = {name: parameter.annotation for name, parameter in signature.parameters.items()}
    if keeps_result:
        annotations["return"] = signature.return_annotation
    annotations = {name: annotation for name, annotation in annotations.items() if annotation is not signature.empty}
    try:
        hints = evaluate(function, annotations)
    except NameError as error:
        raise ConfigError(
            f"cannot evaluate the annotations of {label}: {error}; define it at module level, above the batch task"
        ) from None

    def single_job() -> None: ...

    single_job.__qualname__ = label
    single_job.__annotations__ = {name: _item_type(label, name, hint) for name, hint in hints.items()}
    return single_job


def _item_type(label: str, name: str, hint: Any) -> Any:
    """Return T for list[T]. A return annotation may also allow None instead of the list, and exceptions within it."""
    sequence = _without(hint, NoneType) if name == "return" else hint
    if sequence in (Any, list, Sequence):
        return Any
    if get_origin(sequence) not in (list, Sequence):
        raise ConfigError(f"{label} is a batch task, so annotate {name} as list[...] of one job's value, not {hint!r}")
    [item] = get_args(sequence) or [Any]
    return _without(item, BaseException) if name == "return" else item


def _without(hint: Any, base: type) -> Any:
    """Remove the subclasses of `base` from a union."""
    if get_origin(hint) not in (Union, UnionType):
        return hint
    members = tuple(
        member
        for member in get_args(hint)
        if get_origin(member) is not None or not (isinstance(member, type) and issubclass(member, base))
    )
    return Union[members] if members else hint  # noqa: UP007  # built at run time
