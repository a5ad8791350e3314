"""Checks that this Python has each name of the standard library that internals.toml lists.

    python tests/checks/stdlib_names.py

The package reads most of them with a default, so a missing one would raise no error. This file needs only the standard
library, which lets it run on every supported Python without a build.
"""

import asyncio
import io
import logging
import queue
import ssl
import sys
import threading
import tomllib
import zipfile
from asyncio import sslproto
from contextlib import closing
from importlib import import_module
from pathlib import Path
from types import CodeType, ModuleType

LIST = Path(__file__).with_name("internals.toml")


def listed() -> dict[str, dict[str, str]]:
    """Return the reason for each name, by file."""
    return tomllib.loads(LIST.read_text(encoding="utf-8"))


def is_name(entry: str) -> bool:
    """Whether an entry is a dotted name, rather than the description of a technique."""
    return " " not in entry


def standard_names() -> set[str]:
    """Return the listed names of the standard library."""
    names = {entry for entries in listed().values() for entry in entries if is_name(entry)}
    # Python may remove a private module, which is then no longer among its module names.
    return {name for name in names if name.startswith("_") or name.partition(".")[0] in sys.stdlib_module_names}


def missing(names: set[str]) -> list[str]:
    """Return the names that this Python lacks."""

    async def search() -> list[str]:
        with closing(_tls_transport()) as tls:
            samples = _samples(tls)
            return [name for name in sorted(names) if not _exists(name, samples)]

    return asyncio.run(search())


def _tls_transport() -> asyncio.Transport:
    """Return the transport of a TLS connection that has no socket."""
    loop, context = asyncio.get_running_loop(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    return sslproto.SSLProtocol(loop, asyncio.Protocol(), context, None, server_side=True)._get_app_transport()


def _samples(tls: asyncio.Transport) -> dict[str, object]:
    """Return an instance of each class whose listed attributes exist only on instances. Needs a running loop."""
    return {
        "_frozen_importlib._ModuleLock": sys.modules["_frozen_importlib"]._ModuleLock("sample"),
        "asyncio.Future": asyncio.Future(),
        "asyncio.Task": asyncio.current_task(),
        "asyncio.TaskGroup": asyncio.TaskGroup(),
        "asyncio.sslproto._SSLProtocolTransport": tls,
        "importlib.machinery.ModuleSpec": tomllib.__spec__,
        "logging.Logger": logging.root,
        "queue.Queue": queue.Queue(),
        "threading.Condition": threading.Condition(),
        "threading.Event": threading.Event(),
        "threading.Lock": threading.Lock(),
        "threading.RLock": threading.RLock(),
        "zipfile.ZipFile": zipfile.ZipFile(io.BytesIO(), "w"),
    }


def _exists(name: str, samples: dict[str, object]) -> bool:
    outer, _, inner = name.partition(".<locals>.")
    path, *attributes = outer.split(".")
    try:
        value = import_module(path)
        for attribute in attributes:
            path += f".{attribute}"
            is_submodule = isinstance(value, ModuleType) and not hasattr(value, attribute)
            value = samples.get(path, import_module(path) if is_submodule else getattr(value, attribute))
    except (ImportError, AttributeError):
        return False
    return not inner or any(isinstance(each, CodeType) and each.co_name == inner for each in value.__code__.co_consts)


def report(names: list[str]) -> str:
    """Describe the result of `missing`."""
    return (
        f"Python {sys.version.split()[0]} lacks {', '.join(names)}. Adapt the files under which {LIST.name} lists "
        f"them. If a name exists only on instances, add an instance of its class to _samples in {Path(__file__).name}."
    )


if __name__ == "__main__":
    absent = missing(standard_names())
    sys.exit(report(absent) if absent else 0)
