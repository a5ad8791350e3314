"""Where an `App`'s queue is, and how to open it."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from telha_queue._internal.addresses import is_address, is_mistaken_address, reject_mistaken_address
from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue._internal.retry_period import DEFAULT_PERIOD_SECS
from telha_queue.config import QueueConfig
from telha_queue.errors import ConfigError, short_repr
from telha_queue.facade.connecting import connect
from telha_queue.queue import Queue


@dataclass(frozen=True, repr=False)  # the address and the token may be secret
class Location:
    """The absolute path of a directory, a server's address or a PostgreSQL URL, with the options that apply to it."""

    address: str
    is_directory: bool = False
    token: str | None = None
    tls: bool | str = False
    config: QueueConfig | None = None
    patience_secs: float = DEFAULT_PERIOD_SECS

    @classmethod
    def parse(
        cls, location: str | os.PathLike[str], token: str | None, tls: bool | str, config: QueueConfig | None
    ) -> Self:
        """Make relative paths absolute. Raises ConfigError for an option that does not apply."""
        if not isinstance(location, (str, os.PathLike)) or not location:
            given = type(location).__name__ if location else short_repr(location)  # never quote a password
            raise ConfigError(f"an App needs a directory, a server address or a PostgreSQL URL, not {given}")
        address = os.fsdecode(location)
        is_directory = not isinstance(location, str) or not is_address(address)
        if is_directory:
            # A mistaken address stays as it was given, so that opening refuses to create it.
            if not (isinstance(location, str) and is_mistaken_address(address)) or os.path.lexists(address):
                address = str(Path(address).absolute())
        elif socket := re.fullmatch("unix:(.+)", address):
            address = f"unix:{Path(socket[1]).absolute()}"
        parsed = cls(address, is_directory, token, os.path.abspath(tls) if tls and type(tls) is str else tls, config)
        if not parsed.is_server and (token is not None or tls is not False):
            if is_directory:
                reject_mistaken_address(address)
            raise ConfigError("token and tls apply only to a server address; omit them for a directory or PostgreSQL")
        if parsed.is_server and config is not None:
            raise ConfigError("config does not apply to a server address, since a server has its own settings")
        return parsed

    @property
    def is_server(self) -> bool:
        """Whether the queue is behind `telha serve`."""
        return not self.is_directory and not is_postgres_url(self.address)

    def open(self, *, create: bool = True) -> Queue:
        """Open the queue. `create` does not apply to a server."""
        if self.is_directory:
            return Queue.open(self.address, self.config, create=create, shared=True)
        return connect(
            self.address,
            token=self.token,
            tls=self.tls,
            patience_secs=self.patience_secs,
            config=self.config,
            create=create or self.is_server,
        )
