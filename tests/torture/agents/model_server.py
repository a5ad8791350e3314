"""A mock of OpenAI's streaming Chat Completions API, on loopback."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Self

Reply = tuple[list[str], list[tuple[str, dict[str, Any]]], str | None]
"""The pieces of text, the tool calls, and a fault: an HTTP status, or "cut" to disconnect after the text."""


class ModelServer(ThreadingHTTPServer):
    """Answers each request with `reply(body)`. Like some models, it reuses its call ids in every reply."""

    def __init__(self, reply: Callable[[dict[str, Any]], Reply], pause_secs: float = 0) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.reply, self.pause_secs, self.url = reply, pause_secs, f"http://127.0.0.1:{self.server_port}/v1"

    def __enter__(self) -> Self:
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()


class _Handler(BaseHTTPRequestHandler):
    server: ModelServer
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with suppress(ConnectionError, json.JSONDecodeError):  # the client was killed
            self.handle_one_request()

    def log_message(self, *_: Any) -> None:
        pass

    def do_POST(self) -> None:
        pieces, calls, fault = self.server.reply(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        if fault not in (None, "cut"):
            self.send_error(int(fault))
            return
        self.send_response(200)
        self.send_header("Content-Type", "text/event-stream")
        self.send_header("Transfer-Encoding", "chunked")
        self.send_header("Connection", "close")
        self.end_headers()
        for piece in pieces:
            self._send_delta({"content": piece})
            threading.Event().wait(self.server.pause_secs)
        if fault == "cut":
            return
        for index, (name, arguments) in enumerate(calls):
            function = {"name": name, "arguments": json.dumps(arguments)}
            call = {"index": index, "id": f"call_{index}", "type": "function", "function": function}
            self._send_delta({"tool_calls": [call]})
        self._send_delta({}, "tool_calls" if calls else "stop")
        self._send_chunk(b"data: [DONE]\n\n")
        self._send_chunk(b"")

    def _send_delta(self, delta: dict[str, Any], finish_reason: str | None = None) -> None:
        choice = {"index": 0, "delta": delta, "finish_reason": finish_reason}
        event = {"id": "mock", "object": "chat.completion.chunk", "created": 1, "model": "mock", "choices": [choice]}
        self._send_chunk(f"data: {json.dumps(event)}\n\n".encode())

    def _send_chunk(self, data: bytes) -> None:
        self.wfile.write(b"%x\r\n%b\r\n" % (len(data), data))
