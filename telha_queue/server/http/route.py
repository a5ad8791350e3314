"""The route class of the API. It authenticates a request before anything in it is parsed."""

from __future__ import annotations

from collections.abc import Callable, Coroutine
from typing import Any

from fastapi.routing import APIRoute
from starlette.concurrency import run_in_threadpool
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

from telha_queue.errors import InvalidArgument
from telha_queue.server.http import json_body
from telha_queue.server.http.auth import authenticate, check_parameters
from telha_queue.server.http.json_body import Path, Role

_INLINE_BYTES = 4096
"""A larger body is parsed in a thread, so that it does not delay other requests."""
_ROLES: dict[Path, Role] = {
    ("payload",): Role.PAYLOAD,
    ("payload_base64",): Role.PAYLOAD,
    ("payload_json",): Role.JSON_PAYLOAD,
    ("source",): Role.IGNORED,
}


class ApiRoute(APIRoute):
    """Authenticates, checks the names of the query parameters, and only then lets FastAPI read the body."""

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap FastAPI's handler."""
        handler = super().get_route_handler()
        allowed: list[str] = []
        for field in self.dependant.query_params:  # a model stands for its fields
            allowed += getattr(field.field_info.annotation, "model_fields", [field.alias])

        async def handle(request: Request) -> Response:
            await authenticate(request)
            check_parameters(request.query_params, allowed)
            return await handler(_BoundedRequest(request.scope, request.receive))

        return handle


class _BoundedRequest(Request):
    async def json(self) -> Any:
        body = await self.body()
        try:
            if len(body) <= _INLINE_BYTES:
                return json_body.parse(body, _role_of)
            return await run_in_threadpool(json_body.parse, body, _role_of)
        except InvalidArgument as error:  # FastAPI replaces the message of any other exception.
            raise HTTPException(400, str(error)) from None


def _role_of(path: Path) -> Role:
    return _ROLES.get(path, Role.FIELD)
