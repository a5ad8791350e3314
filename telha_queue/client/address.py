"""A server's address and credentials, and a probe that explains why a connection fails."""

from __future__ import annotations

import json
import logging
import os
import socket
import ssl
from contextlib import suppress
from typing import NamedTuple

import grpc

from telha_queue._internal import unix_socket
from telha_queue.errors import ServerUnreachable
from telha_queue.render.text import clipped, printable

UNIX = "unix:"
_log = logging.getLogger("telha_queue.client")
_PROBE_TIMEOUT_SECS = 2
_HTTP2_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + b"\0\0\0\4\0\0\0\0\0"
"""The HTTP/2 preface and an empty SETTINGS frame. An HTTP/2 server replies with its own SETTINGS frame (type 4)."""
_MAX_RESPONSE_BYTES = 64 * 1024
_MAX_HINT_CHARS = 500


class Diagnosis(NamedTuple):
    """The reason a server cannot be reached."""

    reason: str
    is_permanent: bool = False
    """True if retrying cannot help, for example with the wrong service or mismatched TLS settings."""


class ServerAddress(NamedTuple):
    """A server's address and connection options."""

    target: str
    """`unix:PATH` or `HOST:PORT`."""
    token: str | None = None
    credentials: grpc.ChannelCredentials | None = None
    """None disables TLS."""
    timeout_secs: float = 30
    """How long a call waits for a server that cannot be reached."""
    ca_file: str | None = None
    """Path of the CA certificates, or None for the system's."""

    def preflight(self) -> None:
        """Probe before connecting. Logs a temporary problem and raises ServerUnreachable for a permanent one."""
        diagnosis = self.diagnose()
        if diagnosis is None:
            return
        if diagnosis.is_permanent:
            raise ServerUnreachable(f"cannot connect to {self.target}: {diagnosis.reason}")
        _log.warning(
            "cannot connect to %s yet, waiting up to %g s: %s", self.target, self.timeout_secs, diagnosis.reason
        )

    def diagnose(self) -> Diagnosis | None:
        """Probe the address. Returns None if an HTTP/2 server responds."""
        try:
            return self._diagnose_protocol()
        except FileNotFoundError:
            if not self.target.startswith(UNIX):
                return Diagnosis(f"the CA file {self.ca_file} does not exist", is_permanent=True)
            path = os.path.abspath(self.target.removeprefix(UNIX))
            return Diagnosis(f"there is no socket {path}; telha serve --path DIR creates DIR/telha.sock")
        except ConnectionRefusedError:
            address = "" if self.target.startswith(UNIX) else f" --grpc {self.target}"
            return Diagnosis(f"connection refused; start a server with telha serve --path DIR{address}")
        except ssl.SSLCertVerificationError as error:
            return Diagnosis(f"its certificate is not trusted: {error.verify_message}", self.ca_file is not None)
        except TimeoutError:
            return Diagnosis("the connection timed out")
        except (OSError, ValueError) as error:  # ValueError: an invalid host name
            return Diagnosis(getattr(error, "strerror", None) or str(error))

    def _diagnose_protocol(self) -> Diagnosis | None:
        uses_tls = self.credentials is not None
        response = self._probe(_verifying_context(self.ca_file) if uses_tls else None)
        if not response:
            response = self._probe(None if uses_tls else _unverified_context())
            if _is_http2(response):
                if uses_tls:
                    return Diagnosis("the server does not use TLS: omit tls", is_permanent=True)
                return Diagnosis('the server requires TLS: pass tls=True or tls="ca.pem"', is_permanent=True)
        if _is_http2(response):
            return None
        if response.startswith(b"HTTP/"):
            return Diagnosis(_http_hint(response), is_permanent=True)
        if response:
            return Diagnosis("another service is listening on this address", is_permanent=True)
        return Diagnosis("the server does not respond")

    def _probe(self, tls: ssl.SSLContext | None) -> bytes:
        """Return the response to the HTTP/2 preface, empty if there is none. Raises OSError if connecting fails."""
        with self._connect() as connection:
            if tls is None:
                return _exchange_preface(connection)
            try:
                host = self.target.rpartition(":")[0].strip("[]")
                with tls.wrap_socket(connection, server_hostname=host) as tls_socket:
                    return _exchange_preface(tls_socket)
            except ssl.SSLCertVerificationError:
                raise
            except OSError:
                return b""

    def _connect(self) -> socket.socket:
        secs = max(min(self.timeout_secs, _PROBE_TIMEOUT_SECS), 0.01)
        if not self.target.startswith(UNIX):
            host, _, port = self.target.rpartition(":")
            return socket.create_connection((host.strip("[]"), int(port)), secs)
        return unix_socket.connect(self.target.removeprefix(UNIX), secs)


def _exchange_preface(connection: socket.socket) -> bytes:
    response = b""
    with suppress(OSError):  # keep the bytes received before the error
        connection.sendall(_HTTP2_PREFACE)
        while len(response) < len("HTTP/") or (response.startswith(b"HTTP/") and len(response) < _MAX_RESPONSE_BYTES):
            chunk = connection.recv(4096)
            if not chunk:
                break
            response += chunk
    return b"" if response.startswith(b"\x15") else response  # 0x15 starts a TLS alert


def _is_http2(response: bytes) -> bool:
    return response[3:4] == b"\4"


def _http_hint(response: bytes) -> str:
    """Return the hint that telha's HTTP listener sends to gRPC clients, or a generic one for other HTTP servers."""
    with suppress(ValueError, KeyError, TypeError, AttributeError, RecursionError):  # the response is untrusted
        body = json.loads(response.partition(b"\r\n\r\n")[2])
        if body["error"] == "MisdirectedRequest":
            return clipped(printable(body["message"]), _MAX_HINT_CHARS)
    return "this is an HTTP server; telha_queue.connect needs the gRPC address"


def _verifying_context(ca_file: str | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=ca_file)
    # Match gRPC, which is less strict and trusts every certificate in the file, not only self-signed roots.
    context.verify_flags = context.verify_flags & ~ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
    context.set_alpn_protocols(["h2"])
    return context


def _unverified_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.set_alpn_protocols(["h2"])
    return context
