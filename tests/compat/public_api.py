"""Describe the public Python API, the command line and the HTTP API as a set of one-line facts.

The Python names are those of the API reference in docs/api/.

`python -m tests.compat.public_api` overwrites `public_api.txt` with the current facts. Run it for each release, so that
the file describes the last one. A fact may then cease to hold only with an upgrade step in the changelog.
"""

import enum
import inspect
import pkgutil
import re
from argparse import ArgumentParser
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Unpack, get_args, get_origin, is_typeddict

import click

from telha_queue import worker
from telha_queue.cli.app import telha
from telha_queue.server import Server, ServerSettings
from telha_queue.testing import memory_queue
from tests.compat.http_api import http_facts

RELEASED = Path(__file__).with_suffix(".txt")
REFERENCE = Path(__file__).parents[2] / "docs" / "api"
DIRECTIVE = re.compile(r"^\.\. auto(?P<type>\w+):: (?P<name>\S+)\n(?P<options>(?: +:.*\n)*)", re.MULTILINE)
CONTRIB = "telha_queue.contrib"
# Public names that cannot be derived from docs/api/: constants outside `__all__`.
OTHER_NAMES = {
    "config": """HARD_PAYLOAD_BYTES MAX_BATCH_BYTES MAX_BATCH_JOBS MAX_CONTINUATION_BYTES MAX_DETAIL_BYTES
        MAX_GROUP_BYTES MAX_HEADERS MAX_HEADERS_BYTES MAX_IDEMPOTENCY_KEY_BYTES MAX_KIND_BYTES MAX_SECS
        MAX_UNIQUE_KEY_BYTES MAX_WORKER_ID_BYTES""",
    "data": "MAX_FAMILY_BYTES MAX_KEY_BYTES MAX_SCAN",
    "engines.rocks": "MAX_PATH_BYTES",
    "limits": "MAX_LIMIT_JOBS MAX_LIMIT_NAME_BYTES MAX_LIMITS MAX_RATE_COUNT MAX_WEIGHT",
    "model.transitions": "TRAIL_BYTES TRAIL_EVENTS",
    "queue": "MAX_LIST",
    "reports": """DRAINING_KIND MAX_ACTOR_BYTES MAX_FINDINGS MAX_PAUSES MAX_WORKERS MAX_WORKERS_PER_SCOPE
        WORKER_EXPIRY_SECS WORKER_HEARTBEAT_SECS""",
    "server.settings": "MAX_CONNECTIONS",
}
# Programs receive instances of these classes but do not construct them.
PRIVATE_CONSTRUCTORS = {
    *("AsyncData", "AsyncKeeper", "AsyncQueue", "AsyncTransaction", "BatchTask", "Bulk", "BytesBatchTask", "BytesTask"),
    *("Connecting", "Data", "Held", "Job", "JobRecord", "LeaseKeeper", "Queue", "Reaper", "Task", "TelhaBackend"),
    *("AppTask", "BoundTask", "Handle", "InlineQueue", "Transaction", "Workflow", "WorkflowHandle"),
    *("AsyncAppTask", "AsyncWorkflow", "Completing"),
}
PROTOCOLS = {f"__{name}__" for name in ("aenter", "aiter", "await", "bool", "call", "enter", "iter", "len")}
# Members that only the library calls.
INTERNAL = re.compile(r"(BatchTask|AsyncData|AsyncKeeper|AsyncTransaction)\.(encoded|run)\b|TYPED\.for_handler")


def is_public(member_path):
    return "._" not in member_path and not INTERNAL.search(member_path)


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
            yield from (f"{path} accepts {key}=..." for key in unpacked_keys(function, parameter.annotation))
        elif parameter.default is parameter.empty:
            required.append(name)
        else:
            is_literal = isinstance(parameter.default, int | float | str | bytes | None)
            yield f"{path} accepts {name}={repr(parameter.default) if is_literal else '...'}"
    yield f"{path}({', '.join(required)}){' async' if inspect.iscoroutinefunction(function) else ''}"


def unpacked_keys(function, annotation):
    """The options that `**options: Unpack[Options]` declares."""
    if not isinstance(annotation, str):
        return get_args(annotation)[0].__optional_keys__ if get_origin(annotation) is Unpack else ()
    match = re.fullmatch(r"Unpack\[(\w+)]", annotation)
    return getattr(inspect.getmodule(function), match[1]).__optional_keys__ if match else ()


def class_facts(path, cls):
    yield path
    if issubclass(cls, enum.Enum):
        yield from (f"{path}.{member.name} = {member.value!r}" for member in cls)
        return
    if is_typeddict(cls):
        yield from (f"{path} has key {key}" for key in cls.__required_keys__ | cls.__optional_keys__)
        yield f"{path} requires keys ({', '.join(sorted(cls.__required_keys__))})"
        return
    if issubclass(cls, Exception):
        bases = [base.__name__ for base in cls.__mro__[1:] if issubclass(base, Exception)]
        yield from (f"{path} extends {base}" for base in bases if not base.startswith("_"))
    if cls.__name__ not in PRIVATE_CONSTRUCTORS:
        yield from signature_facts(path, cls)
    for name in {name for base in cls.__mro__ if base.__module__.startswith("telha_queue") for name in vars(base)}:
        if name in PROTOCOLS:
            yield f"{path} has {name}"
        elif is_public(f"{path}.{name}"):
            member = getattr(cls, name)
            yield from signature_facts(f"{path}.{name}", member) if callable(member) else [f"{path}.{name}"]


def exported_names(module_name, options):
    """What `automodule` lists: the module's `__all__`, or else its own classes and functions that `options` leaves."""
    module = pkgutil.resolve_name(module_name)
    excluded = re.findall(r"\w+", options.partition(":exclude-members:")[2].partition("\n")[0])
    own = [name for name, value in vars(module).items() if getattr(value, "__module__", None) == module_name]
    names = getattr(module, "__all__", set(own) - set(excluded))
    return [f"{module_name}:{name}" for name in names if name[0] != "_"]


def documented_names(*, is_contrib):
    """The names in the API reference, either those of the frameworks or all others."""
    for page in REFERENCE.glob("*.rst"):
        for entry in DIRECTIVE.finditer(page.read_text()):
            if entry["name"].startswith(CONTRIB) != is_contrib:
                continue
            if entry["type"] == "module":
                yield from exported_names(entry["name"], entry["options"])
            else:
                yield ":".join(entry["name"].rsplit(".", 1))


def name_facts(paths):
    for path in paths:
        value = pkgutil.resolve_name(path)
        if inspect.isclass(value):
            yield from class_facts(path, value)
        elif inspect.isroutine(value):
            yield from signature_facts(path, value)
        else:
            yield f"{path} = {value}" if isinstance(value, int) else path


def python_facts():
    """The names that the API reference must list."""
    yield from name_facts(documented_names(is_contrib=False))
    for module, names in OTHER_NAMES.items():
        yield from name_facts(f"telha_queue.{module}:{name}" for name in names.split())


def instance_facts():
    """Attributes that a class does not list, because its constructor sets them."""
    instances = {f"worker:{name}": getattr(worker, name) for name in ("JSON", "MSGPACK", "TYPED")}
    errors = [path for path in documented_names(is_contrib=False) if path.startswith("telha_queue.errors:")]
    for path in [*errors, "telha_queue.worker:Released", "telha_queue.worker:Retry"]:
        cls = pkgutil.resolve_name(path)
        if inspect.isfunction(cls.__init__):
            parameters = inspect.signature(cls).parameters.values()
            required = {each.name: 1 for each in parameters if each.default is each.empty}
            instances[path.removeprefix("telha_queue.")] = cls(**required)
    instances["worker:BytesTask"] = worker.task("bytes")(lambda job: None)
    instances["worker:Task"] = task = worker.task("json", codec=worker.JSON)(lambda job: None)
    with TemporaryDirectory() as directory, memory_queue() as queue:
        instances["worker:Worker"] = worker.Worker(queue, tasks=[task])
        instances["server:Server"] = Server(queue, directory, ServerSettings(http=None))
        for path, instance in instances.items():
            is_class = inspect.isclass(pkgutil.resolve_name(f"telha_queue.{path}"))
            names = vars(instance) if is_class else dir(instance)
            yield from filter(is_public, (f"telha_queue.{path}.{name}" for name in names))


def contrib_facts():
    """The imports are local because the documentation is built without Celery and Django."""
    from telha_queue.contrib.celery.options import Options
    from telha_queue.contrib.django.management.commands.telha_worker import Command
    from telha_queue.contrib.django.options import _TYPES

    yield from name_facts(documented_names(is_contrib=True))
    defaults = Options.parse({})
    for name in ("lease_ttl_secs", "max_attempts", "patience_secs"):
        yield f"celery option {name}={getattr(defaults, name):g}"
    yield f"celery option scope={defaults.scope.name}"
    yield from (f"django option {name}: {cls.__name__}" for name, classes in _TYPES.items() for cls in classes)
    parser = ArgumentParser(add_help=False)
    Command().add_arguments(parser)
    yield from (f"django telha_worker {flag}" for flag in re.findall(r"--[\w-]+", parser.format_usage()))


def command_facts(path, command):
    yield path
    for option in command.params:
        if isinstance(option, click.Option):
            for flag in option.opts + option.secondary_opts:
                yield f"{path} {flag}{'' if option.is_flag else ' VALUE'}{' (required)' if option.required else ''}"
        choices = getattr(option.type, "choices", ())
        yield from (f"{path} {option.opts[0]} may be {choice}" for choice in choices)
    arguments = [each for each in command.params if isinstance(each, click.Argument)]
    for position, argument in enumerate(arguments):
        fact = f"{path} argument {position}{'...' * (argument.nargs < 0)}"
        yield f"{fact} (required)"  # also true of an optional argument, for a program that always passes it
        if not argument.required:
            yield fact
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from command_facts(f"{path} {name}", command.get_command(context, name))


def current_facts():
    return {*python_facts(), *instance_facts(), *contrib_facts(), *command_facts("telha", telha), *http_facts()}


def released_facts():
    return set(RELEASED.read_text().splitlines())


def lost_facts(released, current):
    """The released facts that no longer hold. A default that a signature does not show cannot be compared."""
    return {fact for fact in released - current if f"{fact.partition('=')[0]}=..." not in current}


def name_in(fact):
    """The name by which an upgrade step mentions a fact: that of its parameter, option, member, class or function."""
    subject = re.split(r" ?[=(]| VALUE", fact)[0]
    return re.findall(r"[\w-]+", subject)[-1]


if __name__ == "__main__":
    RELEASED.write_text("".join(f"{fact}\n" for fact in sorted(current_facts())))
