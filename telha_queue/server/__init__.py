"""The server: one process owns a queue and serves it to others over gRPC and HTTP.

A listener authenticates each request and runs it on a `Session`, which enforces the permissions declared in
`telha_queue/facade/operations.py`. Listeners never use the queue directly. `serve.py` starts and stops them.
"""

from __future__ import annotations

from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings

__all__ = ["Server", "ServerSettings"]
