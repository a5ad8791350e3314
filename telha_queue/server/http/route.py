"""The route class of the API. It authenticates a request before anything in it is parsed.

FastAPI matches the routes and describes them. Its request handler is not used: it costs more than most endpoints, and
runs on the event loop, so a token in PostgreSQL, a large body and the endpoint would each need a call to a thread.
"""

from __future__ import annotations

import inspect
import json
import re
from collections.abc import Callable, Iterator
from functools import wraps
from typing import Any, get_origin

from fastapi.routing import APIRoute
from pydantic.fields import FieldInfo
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.server.http import json_body
from telha_queue.server.http.auth import check_parameters, refuse_repeats
from telha_queue.server.http.json_body import Path, Role
from telha_queue.server.http.models import violations_text
from telha_queue.server.http.threads import threads_of
from telha_queue.server.session import Session

_JSON_TYPE = re.compile(r"\s*application/([^;]*\+)?json\s*(;.*)?", re.IGNORECASE)
_ROLES: dict[Path, Role] = {
    ("payload",): Role.PAYLOAD,
    ("payload_base64",): Role.PAYLOAD,
    ("payload_json",): Role.JSON_PAYLOAD,
    ("source",): Role.SOURCE,
}


class ApiRoute(APIRoute):
    """Authenticates a request, validates it and calls the endpoint, with only one call to a thread.

    An endpoint is a `def` function that returns a `Response`. Its parameter `session` gets the caller's session. It may
    also take the `Request`, one JSON body, and parameters of the path, query and headers, but not `Depends`.
    """

    def __init__(self, path: str, endpoint: Callable[..., Response], **options: Any) -> None:
        super().__init__(path, _without_session(endpoint), **options)
        self.app = self._serve
        self._allowed: dict[str, FieldInfo] = {}
        for field in self.dependant.query_params:  # a model stands for its fields
            self._allowed |= getattr(field.field_info.annotation, "model_fields", {field.alias: field.field_info})
        self._repeatable = [name for name, info in self._allowed.items() if get_origin(info.annotation) is list]

    async def _serve(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = Request(scope, receive)
        body = await request.body() if self.body_field else b""
        get_session = request.app.state.auth.session_for_thread(request)
        response = await threads_of(request).run(self._respond, request, get_session, body)
        await response(scope, receive, send)

    def _respond(self, request: Request, get_session: Callable[[], Session], body: bytes) -> Response:
        arguments: dict[str, Any] = {"session": get_session()}
        if name := self.dependant.request_param_name:
            arguments[name] = request
        violations: list[Any] = []
        for field, location, value in self._inputs(request, body):
            if value is not None:
                arguments[field.name], errors = field.validate(value, loc=location)
                violations += errors or ()
            elif field.field_info.is_required():
                violations.append({"type": "missing", "loc": location, "msg": "Field required"})
        if [(each["type"], each["loc"]) for each in violations] == [("missing", ("body",))]:
            raise InvalidArgument("the body is empty or null; send JSON, as described in /openapi.json")
        if violations:
            raise InvalidArgument(violations_text(violations))
        response: Response = self.endpoint(**arguments)
        return response

    def _inputs(self, request: Request, body: bytes) -> Iterator[tuple[Any, tuple[str, ...], Any]]:
        """Yield each of the endpoint's fields with its location in the request and its value, or None if absent."""
        query = self._query(request) if request.scope["query_string"] else {}
        for field in self.dependant.path_params:
            yield field, ("path", field.alias), request.path_params[field.alias]
        for field in self.dependant.query_params:
            if hasattr(field.field_info.annotation, "model_fields"):
                yield field, ("query",), query
            else:
                yield field, ("query", field.alias), query.get(field.alias)
        for field in self.dependant.header_params:
            yield field, ("header", field.alias), request.headers.get(field.alias)
        for field in self.dependant.body_params:
            yield field, ("body",), _parse_body(request, body) if body else None

    def _query(self, request: Request) -> dict[str, str | list[str]]:
        query = request.query_params
        check_parameters(query, self._allowed)
        refuse_repeats((name for name, _ in query.multi_items()), self._repeatable)
        return {name: query.getlist(name) if name in self._repeatable else query[name] for name in query}


def _without_session(endpoint: Callable[..., Response]) -> Callable[..., Response]:
    """Hide the parameter `session` from FastAPI, which would take it for a part of the request."""

    @wraps(endpoint)
    def call(**arguments: Any) -> Response:
        return endpoint(**arguments)

    signature = inspect.signature(endpoint, eval_str=True)
    parameters = [each for each in signature.parameters.values() if each.name != "session"]
    call.__signature__ = signature.replace(parameters=parameters)  # type: ignore[attr-defined]
    return call


def _parse_body(request: Request, body: bytes) -> Any:
    _check_content_type(request.headers.get("content-type") or None)
    try:
        return json_body.parse(body, _role_of)
    except json.JSONDecodeError as error:
        is_job_list = error.msg == "Extra data" and request.url.path.endswith(("/work-items", "/enqueue"))
        advice = "; send several jobs as one array to /v1/bulk/enqueue" if is_job_list else ""
        raise InvalidArgument(
            f"invalid JSON at line {error.lineno}, column {error.colno} ({error.msg}){advice}"
        ) from None


def _check_content_type(value: str | None) -> None:
    """Require JSON, which another site's form cannot send."""
    if not _JSON_TYPE.fullmatch(value or ""):
        actual = "" if value is None else f", not {short_repr(value)}"
        raise InvalidArgument(f"a request body requires the header Content-Type: application/json{actual}")


def _role_of(path: Path) -> Role:
    return _ROLES.get(path, Role.FIELD)
