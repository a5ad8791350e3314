"""Reads a handler's signature: the parameters that a payload supplies, and their annotations."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Sequence
from types import NoneType, SimpleNamespace, UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

from telha_queue.errors import ConfigError


def is_async_handler(function: Callable[..., Any]) -> bool:
    """Return whether a handler is a coroutine function. Raises ConfigError for an object that cannot be a handler."""
    if not callable(function):
        raise ConfigError(f"@task must decorate a callable, not {function!r}")
    if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
        raise ConfigError(
            f"{function!r} is a generator, so its body would never run; remove the yield, or use job.emit"
        )
    return is_async_callable(function)


def is_async_callable(function: Callable[..., Any]) -> bool:
    """Return whether a function, or an object's `__call__`, is declared with `async def`."""
    return inspect.iscoroutinefunction(function) or inspect.iscoroutinefunction(type(function).__call__)


def signature_of(function: Callable[..., Any]) -> inspect.Signature:
    """Return the signature without evaluating its annotations."""
    if sys.version_info >= (3, 14):  # annotations are evaluated on demand, and may use names that are not defined yet
        from annotationlib import Format

        return inspect.signature(function, annotation_format=Format.FORWARDREF)
    return inspect.signature(function)


def payload_signature(function: Callable[..., Any]) -> inspect.Signature:
    """Return the signature without the leading job parameter. Payloads pass all other arguments by name."""
    signature = signature_of(function)
    parameters = list(signature.parameters.values())[1:]
    for parameter in parameters:
        if parameter.kind in (parameter.POSITIONAL_ONLY, parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            raise ConfigError(f"{function.__qualname__}: parameter {parameter} must not be positional-only or variadic")
    return signature.replace(parameters=parameters)


def defining_function(handler: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function behind a handler's decorators, or the `__call__` method of a callable object."""
    unwrapped: Callable[..., Any] = inspect.unwrap(handler)
    return unwrapped if inspect.isroutine(unwrapped) else type(unwrapped).__call__


def evaluate(handler: Callable[..., Any], annotations: dict[str, Any]) -> dict[str, Any]:
    """Evaluate annotations in the handler's module. Raises NameError for an undefined name.

    Only the given ones are evaluated, because the others may use names that are imported only for type checkers.
    """
    function = defining_function(handler)
    namespace = getattr(function, "__globals__", {})
    variables = {each.__name__: each for each in getattr(function, "__type_params__", ())}
    return get_type_hints(SimpleNamespace(__annotations__=annotations), namespace, variables, include_extras=True)


def resolve_alias(hint: Any) -> Any:
    """Return the type behind the alias of a `type` statement, or any other annotation unchanged."""
    alias = get_origin(hint) or hint
    if type(alias).__name__ != "TypeAliasType":  # typing_extensions has its own class
        return hint
    value, given = alias.__value__, dict(zip(alias.__type_params__, get_args(hint), strict=False))
    if given and (variables := getattr(value, "__parameters__", ())):
        value = value[tuple(given.get(each, each) for each in variables)]
    return resolve_alias(value)


def single_job_function(
    function: Callable[..., Any], signature: inspect.Signature, keeps_result: bool
) -> Callable[..., Any]:
    """Return a placeholder function with the annotations of one job. `signature` omits the jobs. Raises ConfigError.

    def embed(jobs: list[Job], text: list[str]) -> list[Vector | Exception]     the batch handler
    def embed(job, text: str) -> Vector                                         what its codec sees
    """
    label = getattr(function, "__qualname__", repr(function))
    annotations = {name: parameter.annotation for name, parameter in signature.parameters.items()}
    if keeps_result:
        annotations["return"] = signature.return_annotation
    annotations = {name: annotation for name, annotation in annotations.items() if annotation is not signature.empty}
    try:
        hints = {name: item_type(label, name, hint) for name, hint in evaluate(function, annotations).items()}
    except NameError as error:
        raise ConfigError(
            f"cannot evaluate the annotations of {label}: {error}; define it at module level, above the batch task"
        ) from error

    def single_job() -> None: ...

    single_job.__qualname__ = label
    single_job.__annotations__ = hints
    return single_job


def item_type(label: str, name: str, hint: Any) -> Any:
    """Return T for list[T]. A return annotation may also allow None instead of the list, and exceptions within it."""
    if name == "return" and hint is NoneType:
        return hint
    sequence = resolve_alias(_without(hint, NoneType) if name == "return" else hint)
    if sequence in (Any, list, Sequence):
        return Any
    if get_origin(sequence) not in (list, Sequence):
        raise ConfigError(f"{label} is a batch task, so annotate {name} as list[...] of one job's value, not {hint!r}")
    [item] = get_args(sequence) or [Any]
    return _without(item, BaseException) if name == "return" else item


def _without(hint: Any, base: type) -> Any:
    """Remove the subclasses of `base` from a union."""
    if get_origin(union := resolve_alias(hint)) not in (Union, UnionType):
        return hint
    members = tuple(
        member
        for member in get_args(union)
        if get_origin(member) is not None or not (isinstance(member, type) and issubclass(member, base))
    )
    return Union[members] if 0 < len(members) < len(get_args(union)) else hint  # noqa: UP007  # built at run time
