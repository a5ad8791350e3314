"""Who sends a request, and what stands in its address. Every route asks here, the pages too."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Annotated

from fastapi import Depends
from starlette.requests import Request

from telha_queue.errors import InvalidArgument, TooBusy, shown
from telha_queue.server.address import Exposure
from telha_queue.server.session import Session, SessionFactory
from telha_queue.wire.headers import token_of

COOKIE = "telha_token"
"""What a browser presents in place of the header, once somebody has logged in."""


class Authenticator:
    """The desks of one door. The app has it as `app.state.auth`."""

    def __init__(self, sessions: SessionFactory, exposure: Exposure) -> None:
        self.sessions = sessions
        self._exposure = exposure
        self.is_closing = False
        """Whether the server stops: answers that go on for as long as somebody listens end now."""

    def close(self) -> None:
        """Say that the server stops."""
        self.is_closing = True

    def session(self, request: Request) -> Session:
        """The desk of whoever sends this request. Raises Unauthenticated."""
        if self.is_closing:
            raise TooBusy("this server is stopping")
        token = token_of(request.headers)
        return self.sessions.open(request.cookies.get(COOKIE) if token is None else token, self._exposure)


def session_of(request: Request) -> Session:
    """The desk of whoever sends this request, for routes. Raises Unauthenticated."""
    auth: Authenticator = request.app.state.auth
    return auth.session(request)


async def _session(request: Request) -> Session:
    return session_of(request)  # on the event loop: it is too short for a thread


CurrentSession = Annotated[Session, Depends(_session)]
"""The same as a parameter of a route."""


def check_parameters(given: Iterable[str], known: Collection[str]) -> None:
    """Raise InvalidArgument for one that is not known: without it the answer would be to another question."""
    for name in given:
        if name not in known:
            raise InvalidArgument(f"there is no parameter {shown(name)} here, but {', '.join(known) or 'none'}")


async def parameters_are_known(request: Request, session: CurrentSession) -> None:
    """Check those of a route of the API, once it is known who asks."""
    check_parameters(request.query_params, [field.alias for field in request.scope["route"].dependant.query_params])
