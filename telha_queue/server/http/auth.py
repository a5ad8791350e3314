"""Authentication and query parameter validation for the API and the dashboard."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable
from functools import partial

from starlette.requests import Request

from telha_queue.errors import InvalidArgument, TooBusy, short_repr
from telha_queue.server.address import Exposure
from telha_queue.server.http.proxy import proxy_sign
from telha_queue.server.http.threads import RequestThreads
from telha_queue.server.session import Session, SessionFactory
from telha_queue.wire.headers import token_of


def cookie_name(request: Request) -> str:
    """Return the name of the cookie that replaces the Authorization header after a dashboard sign-in.

    Browsers share cookies among a host's ports. With one name, signing in to a server would sign out of the others.
    """
    port = re.search(r":([0-9]{1,5})$", request.headers.get("host", ""))
    return f"telha_token_{port[1]}" if port else "telha_token"


class Authenticator:
    """Opens sessions for one listener. Available as `app.state.auth`."""

    def __init__(self, sessions: SessionFactory, exposure: Exposure, threads: RequestThreads) -> None:
        self.sessions = sessions
        self.exposure = exposure
        self._threads = threads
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
        # An anonymous server ignores the cookie, which can only be left over from an earlier server at this port.
        if token is None and request.cookies and not self.sessions.admits_anonymous(self.exposure):
            token = request.cookies.get(cookie_name(request))
        return self.sessions.open(token, self.exposure, proxy_sign(request) if token is None else None)

    async def session_async(self, request: Request) -> Session:
        """Like `session`, but does not block the event loop while a database is unreachable."""
        if self.sessions.tokens.storage.is_networked:
            return await self._threads.run(self.session, request)
        return self.session(request)  # Too cheap for the thread pool.

    def session_for_thread(self, request: Request) -> Callable[[], Session]:
        """Like `session_async`, for a request that needs a thread anyway. That thread calls the returned function."""
        if self.sessions.tokens.storage.is_networked:
            return partial(self.session, request)
        session = self.session(request)  # A caller that is refused never waits for a thread.
        return lambda: session


def session_of(request: Request) -> Session:
    """Authenticate a request with its application's `Authenticator`."""
    auth: Authenticator = request.app.state.auth
    return auth.session(request)


def refuse_repeats(names: Iterable[str], repeatable: Collection[str]) -> None:
    """Raise InvalidArgument for a repeated parameter. Using only one value of a filter would select other jobs."""
    for name, count in Counter(names).items():
        if count > 1 and name not in repeatable:
            raise InvalidArgument(f"query parameter {short_repr(name)} is given {count} times; give it one value")


def check_parameters(names: Iterable[str], allowed: Collection[str]) -> None:
    """Raise InvalidArgument for an unknown parameter. Ignoring a misspelled filter would return wrong results."""
    for name in names:
        if name not in allowed:
            raise InvalidArgument(
                f"unknown query parameter {short_repr(name)}; allowed: {', '.join(allowed) or 'none'}"
            )
