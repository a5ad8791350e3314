"""Authentication and query parameter validation for the API and the dashboard."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Annotated

from fastapi import Depends
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request

from telha_queue.errors import InvalidArgument, TooBusy, short_repr
from telha_queue.server.address import Exposure
from telha_queue.server.session import Session, SessionFactory
from telha_queue.wire.headers import token_of

COOKIE = "telha_token"
"""Cookie that replaces the Authorization header after a dashboard sign-in."""
_SESSION = "telha.session"


class Authenticator:
    """Opens sessions for one listener. Available as `app.state.auth`."""

    def __init__(self, sessions: SessionFactory, exposure: Exposure) -> None:
        self.sessions = sessions
        self._exposure = exposure
        self.is_closing = False
        """True once shutdown has begun. Streaming responses then end."""

    def close(self) -> None:
        """Reject all further requests with TooBusy."""
        self.is_closing = True

    def session(self, request: Request) -> Session:
        """Return the caller's session. Raises Unauthenticated, or TooBusy during shutdown."""
        if self.is_closing:
            raise TooBusy("this server is stopping")
        token = token_of(request.headers)
        return self.sessions.open(request.cookies.get(COOKIE) if token is None else token, self._exposure)

    async def session_async(self, request: Request) -> Session:
        """Like `session`, but does not block the event loop while a database is unreachable."""
        if self.sessions.tokens.storage.is_networked:
            return await run_in_threadpool(self.session, request)
        return self.session(request)  # Too cheap for the thread pool.


def session_of(request: Request) -> Session:
    """Authenticate a request with its application's `Authenticator`."""
    auth: Authenticator = request.app.state.auth
    return auth.session(request)


async def authenticate(request: Request) -> Session:
    """Like `session_of`, but once per request and without blocking the event loop."""
    if _SESSION not in request.scope:
        request.scope[_SESSION] = await request.app.state.auth.session_async(request)
    session: Session = request.scope[_SESSION]
    return session


CurrentSession = Annotated[Session, Depends(authenticate)]
"""Route parameter type that injects the caller's session."""


def check_parameters(names: Iterable[str], allowed: Collection[str]) -> None:
    """Raise InvalidArgument for an unknown parameter. Ignoring a misspelled filter would return wrong results."""
    for name in names:
        if name not in allowed:
            raise InvalidArgument(
                f"unknown query parameter {short_repr(name)}; allowed: {', '.join(allowed) or 'none'}"
            )
