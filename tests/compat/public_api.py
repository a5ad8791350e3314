"""Describe the public Python API and the command line as a set of one-line facts.

`python -m tests.compat.public_api` adds the current facts to `public_api.txt`. Run it for each release. Never remove a
line: the file is the API of commit 77ce2e4 plus whatever later releases added.
"""

import enum
import inspect
import pkgutil
from pathlib import Path

import click

from telha_queue.cli.app import telha

RELEASED = Path(__file__).with_suffix(".txt")
MODULES = ("", ".bulk", ".client", ".errors", ".server", ".testing", ".worker")
OTHER_NAMES = {
    "arguments": "MAX_ATTEMPTS MAX_KINDS",
    "config": """HARD_PAYLOAD_BYTES MAX_BATCH_BYTES MAX_BATCH_JOBS MAX_CONTINUATION_BYTES MAX_DETAIL_BYTES MAX_HEADERS
        MAX_HEADERS_BYTES MAX_IDEMPOTENCY_KEY_BYTES MAX_KIND_BYTES MAX_SECS MAX_UNIQUE_KEY_BYTES MAX_WORKER_ID_BYTES""",
    "data": "Data MAX_FAMILY_BYTES MAX_KEY_BYTES MAX_SCAN",
    "engines.rocks": "MAX_PATH_BYTES",
    "keeper": "LeaseKeeper",
    "pause": "Pause MAX_ACTOR_BYTES MAX_PAUSES",
    "reading": "MAX_LIST",
    "reaper": "Reaper",
    "server.settings": "MAX_CONNECTIONS",
    "transaction": "Transaction",
    "transitions": "TRAIL_BYTES TRAIL_EVENTS",
    "worker.logs": "JsonFormatter KeyValueFormatter",
    "worker.metrics": "WorkerCollector exposition",
}
# Programs receive instances of these classes but do not construct them.
PRIVATE_CONSTRUCTORS = {
    *("AsyncQueue", "Bulk", "BytesTask", "Data", "Job", "JobRecord"),
    *("LeaseKeeper", "Queue", "Reaper", "Task", "Transaction"),
}


def signature_facts(path, function):
    try:
        parameters = inspect.signature(function).parameters.values()
    except ValueError:  # a built-in constructor
        return
    required = []
    for position, parameter in enumerate(each for each in parameters if each.name != "self"):
        name = parameter.name if parameter.kind is parameter.KEYWORD_ONLY else f"{position}:{parameter.name}"
        if parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            yield f"{path} accepts {parameter.kind.description}"
        elif parameter.default is parameter.empty:
            required.append(name)
        else:
            is_literal = isinstance(parameter.default, int | float | str | bytes | None)
            yield f"{path} accepts {name}={repr(parameter.default) if is_literal else '...'}"
    yield f"{path}({', '.join(required)}){' async' if inspect.iscoroutinefunction(function) else ''}"


def class_facts(path, cls):
    yield path
    if issubclass(cls, enum.Enum):
        yield from (f"{path}.{member.name} = {member.value!r}" for member in cls)
        return
    if issubclass(cls, Exception):
        bases = [base.__name__ for base in cls.__mro__[1:] if issubclass(base, Exception)]
        yield from (f"{path} extends {base}" for base in bases if not base.startswith("_"))
    if cls.__name__ not in PRIVATE_CONSTRUCTORS:
        yield from signature_facts(path, cls)
    for name in {name for base in cls.__mro__ if base.__module__.startswith("telha_queue") for name in vars(base)}:
        if not name.startswith("_"):
            member = getattr(cls, name)
            yield from signature_facts(f"{path}.{name}", member) if callable(member) else [f"{path}.{name}"]


def public_names():
    for suffix in MODULES:
        module = pkgutil.resolve_name(f"telha_queue{suffix}")
        errors = [
            name for name, value in vars(module).items() if inspect.isclass(value) and issubclass(value, Exception)
        ]
        yield from (f"{module.__name__}:{name}" for name in getattr(module, "__all__", errors) if name[0] != "_")
    for module, names in OTHER_NAMES.items():
        yield from (f"telha_queue.{module}:{name}" for name in names.split())


def python_facts():
    for path in public_names():
        value = pkgutil.resolve_name(path)
        if inspect.isclass(value):
            yield from class_facts(path, value)
        elif inspect.isroutine(value):
            yield from signature_facts(path, value)
        else:
            yield f"{path} = {value}" if isinstance(value, int) else path


def command_facts(path, command):
    yield path
    for option in command.params:
        if isinstance(option, click.Option):
            for flag in option.opts + option.secondary_opts:
                yield f"{path} {flag}{'' if option.is_flag else ' VALUE'}{' (required)' if option.required else ''}"
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from command_facts(f"{path} {name}", command.get_command(context, name))


def current_facts():
    return {*python_facts(), *command_facts("telha", telha)}


def released_facts():
    return set(RELEASED.read_text().splitlines())


if __name__ == "__main__":
    RELEASED.write_text("".join(f"{fact}\n" for fact in sorted(released_facts() | current_facts())))
