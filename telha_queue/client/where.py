"""Where a server is, and what keeps a client from greeting it: told in words that say what to do."""

from __future__ import annotations

import json
import logging
import os
import socket
import ssl
from contextlib import suppress
from typing import NamedTuple

import grpc

from telha_queue.errors import ServerUnreachable
from telha_queue.render.text import clipped, printable

UNIX = "unix:"
_log = logging.getLogger("telha_queue.client")
_LOOK_SECS = 2
_HELLO = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + b"\0\0\0\4\0\0\0\0\0"
"""Begins HTTP/2, as a call by gRPC does. Who speaks it answers with a frame of the same type, 4: the settings."""
_MAX_HEARD_BYTES = 64 * 1024
_MAX_TOLD_CHARS = 500


class Obstacle(NamedTuple):
    """Why no server can be greeted."""

    why: str
    is_lasting: bool = False
    """Whether waiting is of no use: somebody else is there, or the server speaks otherwise."""


class Where(NamedTuple):
    """Which server, and how to reach it."""

    target: str
    """`unix:PATH` or `HOST:PORT`."""
    token: str | None = None
    credentials: grpc.ChannelCredentials | None = None
    """None speaks without TLS."""
    patience_secs: float = 30
    """How long a call waits for a server that cannot be reached."""
    authorities: str | None = None
    """The file of those that may have signed its certificate; None for those that the system trusts."""

    def expect(self) -> None:
        """Log at once what is in the way, if anything is. Raises ServerUnreachable if waiting is of no use."""
        found = self.obstacle()
        if found is None:
            return
        if found.is_lasting:
            raise ServerUnreachable(f"no server answers at {self.target}: {found.why}")
        _log.warning("no server answers at %s yet, waiting up to %g s: %s", self.target, self.patience_secs, found.why)

    def obstacle(self) -> Obstacle | None:
        """What is in the way now; None if nothing is."""
        try:
            return self._obstacle()
        except FileNotFoundError:
            if not self.target.startswith(UNIX):
                return Obstacle(f"there is no file {self.authorities}", is_lasting=True)
            path = os.path.abspath(self.target.removeprefix(UNIX))
            return Obstacle(f"there is no socket {path}; telha serve --path DIR makes DIR/telha.sock")
        except ConnectionRefusedError:
            address = "" if self.target.startswith(UNIX) else f" --grpc {self.target}"
            return Obstacle(f"nobody listens there; telha serve --path DIR{address} does")
        except ssl.SSLCertVerificationError as error:
            return Obstacle(f"its certificate is not trusted: {error.verify_message}", self.authorities is not None)
        except TimeoutError:
            return Obstacle("it cannot be reached")
        except (OSError, ValueError) as error:  # the second for what can be no host's name
            return Obstacle(getattr(error, "strerror", None) or str(error))

    def _obstacle(self) -> Obstacle | None:
        is_secret = self.credentials is not None
        heard = self._hear(_verifying(self.authorities) if is_secret else None)
        if not heard:
            heard = self._hear(None if is_secret else _trusting())
            if _is_server(heard):
                return Obstacle(
                    "it speaks no TLS: leave out tls" if is_secret else 'it speaks TLS: give tls=True, or tls="ca.pem"',
                    is_lasting=True,
                )
        if _is_server(heard):
            return None
        if heard.startswith(b"HTTP/"):
            return Obstacle(_told_by_http(heard), is_lasting=True)
        return Obstacle("something else listens there", is_lasting=True) if heard else Obstacle("it is silent")

    def _hear(self, tls: ssl.SSLContext | None) -> bytes:
        """What is said there to a hello; nothing by who does not understand it. Raises OSError if nobody is there."""
        with self._connected() as connection:
            if tls is None:
                return _answer(connection)
            try:
                host = self.target.rpartition(":")[0].strip("[]")
                with tls.wrap_socket(connection, server_hostname=host) as secret:
                    return _answer(secret)
            except ssl.SSLCertVerificationError:
                raise
            except OSError:
                return b""

    def _connected(self) -> socket.socket:
        secs = max(min(self.patience_secs, _LOOK_SECS), 0.01)
        if not self.target.startswith(UNIX):
            host, _, port = self.target.rpartition(":")
            return socket.create_connection((host.strip("[]"), int(port)), secs)
        made = socket.socket(socket.AF_UNIX)
        try:
            made.settimeout(secs)
            made.connect(self.target.removeprefix(UNIX))
        except BaseException:
            made.close()
            raise
        return made


def _answer(connection: socket.socket) -> bytes:
    heard = b""
    with suppress(OSError):  # what was heard before it counts
        connection.sendall(_HELLO)
        while len(heard) < len("HTTP/") or (heard.startswith(b"HTTP/") and len(heard) < _MAX_HEARD_BYTES):
            part = connection.recv(4096)
            if not part:
                break
            heard += part
    return b"" if heard.startswith(b"\x15") else heard  # an alert of TLS


def _is_server(heard: bytes) -> bool:
    return heard[3:4] == b"\4"


def _told_by_http(heard: bytes) -> str:
    """What a server of ours says to who comes to its address for HTTP; others say nothing of use."""
    with suppress(ValueError, KeyError, TypeError, AttributeError, RecursionError):  # whatever a stranger sends
        told = json.loads(heard.partition(b"\r\n\r\n")[2])
        if told["error"] == "MisdirectedRequest":
            return clipped(printable(told["message"]), _MAX_TOLD_CHARS)
    return "an HTTP server listens there, and none for telha_queue.connect"


def _verifying(authorities: str | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=authorities)
    # gRPC is not as strict, and trusts each certificate of the file, whoever has signed it.
    context.verify_flags = context.verify_flags & ~ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
    context.set_alpn_protocols(["h2"])
    return context


def _trusting() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.set_alpn_protocols(["h2"])
    return context
