"""Connects the native lease keeper to the owner of a shared queue. See ext/keeper/socket_renewer.hpp."""

from __future__ import annotations

from os import fsencode

from telha_queue._internal._keeper import Renewer, socket_renewer
from telha_queue._internal.directory import DirectoryHandle
from telha_queue.errors import ConfigError
from telha_queue.shared.protocol import SOCKET_NAME
from telha_queue.shared.spawn import python_command


def owner_renewer(directory: DirectoryHandle) -> Renewer:
    """Return a renewer for one keeper. It reconnects, and replaces a dead owner, without the GIL."""
    try:
        command, environment = python_command("telha_queue.shared.launch")
    except ConfigError:  # no interpreter, so only another process can start an owner
        command, environment = [], {}
    return socket_renewer(
        fsencode(SOCKET_NAME),
        [fsencode(directory.join("")), fsencode(directory.current_path())],  # the program may close the first
        [fsencode(argument) for argument in command],
        [fsencode(f"{name}={value}") for name, value in environment.items()],
        directory,
    )
