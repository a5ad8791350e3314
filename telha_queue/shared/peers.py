"""Which releases may work together. gRPC clients use this too, even without RocksDB.

A deploy is rolling only from the previous release. An older server or owner would ignore fields that it does not know.
"""

from __future__ import annotations

from telha_queue._internal.version import __version__
from telha_queue.errors import ConfigError

OLDEST_PEER = (0, 7)
"""The major and minor version of the previous release."""


def require_supported(peer: str, version: str) -> None:
    """Raise ConfigError if the server or owner that `peer` describes is too old."""
    if tuple(int(part) for part in version.split(".")[:2]) < OLDEST_PEER:
        oldest = ".".join(map(str, OLDEST_PEER))
        raise ConfigError(
            f"{peer} runs telha-queue {version}, but release {__version__} works only with {oldest} or newer; "
            f"upgrade all processes to {oldest} first, or stop them all and start them with this release"
        )
