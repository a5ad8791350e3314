"""The route class of the API. It authenticates a request before anything in it is parsed."""

from __future__ import annotations

import inspect
import json
import re
from collections.abc import Callable, Coroutine
from functools import wraps
from typing import Any, get_origin

from fastapi.routing import APIRoute
from pydantic.fields import FieldInfo
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.server.http import json_body
from telha_queue.server.http.auth import authenticate, check_parameters, refuse_repeats
from telha_queue.server.http.json_body import Path, Role
from telha_queue.server.http.threads import threads_of

_INLINE_BYTES = 4096
"""A larger body is parsed in a thread, so that it does not delay other requests."""
_JSON_TYPE = re.compile(r"\s*application/([^;]*\+)?json\s*(;.*)?", re.IGNORECASE)
_ROLES: dict[Path, Role] = {
    ("payload",): Role.PAYLOAD,
    ("payload_base64",): Role.PAYLOAD,
    ("payload_json",): Role.JSON_PAYLOAD,
    ("source",): Role.SOURCE,
}


class ApiRoute(APIRoute):
    """Authenticates, checks the names of the query parameters, and only then lets FastAPI read the body.

    An endpoint is a `def` function whose parameter `session` gets the caller's session. It runs in a thread.
    """

    def __init__(self, path: str, endpoint: Callable[..., Any], **options: Any) -> None:
        # Some versions of FastAPI build the route again from its endpoint when they include a router.
        is_wrapped = inspect.iscoroutinefunction(endpoint)
        super().__init__(path, endpoint if is_wrapped else _in_thread(endpoint), **options)

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        """Wrap FastAPI's handler."""
        handler = super().get_route_handler()
        allowed: dict[str, FieldInfo] = {}
        for field in self.dependant.query_params:  # a model stands for its fields
            allowed |= getattr(field.field_info.annotation, "model_fields", {field.alias: field.field_info})
        repeatable = [name for name, info in allowed.items() if get_origin(info.annotation) is list]

        async def handle(request: Request) -> Response:
            await authenticate(request)
            if request.scope["query_string"]:
                check_parameters(request.query_params, allowed)
                refuse_repeats((name for name, _ in request.query_params.multi_items()), repeatable)
            bounded = _BoundedRequest(request.scope, request.receive)
            content_type = request.headers.get("content-type") or None
            # Versions of FastAPI without that attribute read a body without a content type as JSON.
            is_checked = content_type is not None or hasattr(self, "strict_content_type")
            if is_checked and self.body_field is not None and await bounded.body():
                _check_content_type(content_type)
            return await handler(bounded)

        return handle


def _in_thread(endpoint: Callable[..., Response]) -> Callable[..., Coroutine[Any, Any, Response]]:
    """Give an endpoint its session and a thread, at a small part of the cost of FastAPI's `Depends` and thread pool."""
    signature = inspect.signature(endpoint, eval_str=True)
    takes_request = "request" in signature.parameters

    @wraps(endpoint)
    async def call(request: Request, **arguments: Any) -> Response:
        if takes_request:
            arguments["request"] = request
        return await threads_of(request).run(endpoint, session=await authenticate(request), **arguments)

    parameters = [inspect.Parameter("request", inspect.Parameter.POSITIONAL_OR_KEYWORD, annotation=Request)]
    parameters += (each for each in signature.parameters.values() if each.name not in ("request", "session"))
    call.__signature__ = signature.replace(parameters=parameters)  # type: ignore[attr-defined]
    return call


class _BoundedRequest(Request):
    async def json(self) -> Any:
        body = await self.body()
        try:
            if len(body) <= _INLINE_BYTES:
                return json_body.parse(body, _role_of)
            return await threads_of(self).run(json_body.parse, body, _role_of)
        except InvalidArgument as error:  # FastAPI replaces the message of any other exception.
            raise HTTPException(400, str(error)) from None
        except json.JSONDecodeError as error:
            advice = "; send several jobs as one array to /v1/bulk/enqueue" if error.msg == "Extra data" else ""
            advice = advice if self.url.path.endswith(("/work-items", "/enqueue")) else ""
            message = f"invalid JSON at line {error.lineno}, column {error.colno} ({error.msg}){advice}"
            raise HTTPException(400, message) from None


def _check_content_type(value: str | None) -> None:
    """Require JSON, which another site's form cannot send."""
    if not _JSON_TYPE.fullmatch(value or ""):
        actual = "" if value is None else f", not {short_repr(value)}"
        raise InvalidArgument(f"a request body requires the header Content-Type: application/json{actual}")


def _role_of(path: Path) -> Role:
    return _ROLES.get(path, Role.FIELD)
