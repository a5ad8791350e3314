"""Identifies the transaction that an async call joins, before the call leaves its caller's thread or task."""

from __future__ import annotations

from functools import partial
from typing import Any

from telha_queue.errors import InvalidArgument

ENDED = "the transaction ended during the call; await the call before you commit or roll back"
_IDLE = 0
"""libpq's status of a connection without a transaction."""
_CLOSED = 4


class CallerTransaction:
    """The connection or session that the argument of `using` means here and now, and its transaction. Does no I/O."""

    def __init__(self, source: Any) -> None:
        if hasattr(source, "session_factory") and hasattr(source, "registry"):  # SQLAlchemy's scoped sessions
            source = source()
        elif hasattr(source, "ensure_connection"):  # Django's `connection` is a proxy for that of the current thread
            source = source.ensure_connection.__self__
        self.source = source
        self._blocking = getattr(source, "sync_session", None) or getattr(source, "sync_connection", None) or source
        self._transaction = self._sqlalchemy_transaction()
        self._driver = source.connection if hasattr(source, "ensure_connection") else source
        self._was_idle = self._is_idle()

    def begin(self) -> None:
        """Start SQLAlchemy's transaction if there was none, so that its end is noticed. This sends no statement."""
        self.require_current()
        if self._transaction is None and self._is_sqlalchemy():
            if getattr(self._blocking, "autobegin", True) and not self._blocking.in_transaction():
                self._blocking.begin()
            self._transaction = self._sqlalchemy_transaction()

    def has_ended(self) -> bool:
        """Return whether the transaction, or SQLAlchemy's savepoint, is known to have ended.

        A driver reports only whether some transaction is open, so a later one looks the same.
        """
        if self._transaction is not None:
            return not self._transaction.is_active
        return self._is_idle() and not self._was_idle

    def is_open(self) -> bool:
        """Return whether any transaction is open now, even a failed one."""
        if self._is_sqlalchemy():
            if self._blocking.in_transaction():
                return True
            # A session may have joined the transaction of a connection, which outlasts its own.
            bind: Any = getattr(self._blocking, "bind", None)
            return hasattr(bind, "in_transaction") and bind.in_transaction()
        if hasattr(self._driver, "pgconn"):
            return self._driver.pgconn.transaction_status not in (_IDLE, _CLOSED)
        driver = getattr(self._driver, "_con", self._driver)  # asyncpg's proxy has none once it is back in its pool
        return driver is not None and not driver.is_closed() and driver.is_in_transaction()

    def require_current(self) -> None:
        """Raise InvalidArgument if `has_ended`."""
        if self.has_ended():
            raise InvalidArgument(ENDED)

    def is_connected(self) -> bool:
        """Return whether the driver's connection can be obtained without blocking."""
        if self._is_sqlalchemy() and hasattr(self._blocking, "get_bind"):  # a session, which has no public test
            return self._blocking.get_bind() in getattr(self._transaction, "_connections", ())
        return self._driver is not None

    def _is_sqlalchemy(self) -> bool:
        return hasattr(self._blocking, "get_nested_transaction") and not isinstance(self._blocking, type)

    def _sqlalchemy_transaction(self) -> Any:
        if not self._is_sqlalchemy():
            return None
        innermost = self._blocking.get_nested_transaction() or self._blocking.get_transaction()
        return innermost if innermost is not None and innermost.is_active else None  # SQLAlchemy reports a failed one

    def _is_idle(self) -> bool:
        return hasattr(self._driver, "pgconn") and self._driver.pgconn.transaction_status == _IDLE


class BoundOnCall(partial[Any]):
    """`BoundOnCall(method, create)` is a coroutine method whose `self` is created by each call, in the caller's task.

    Its body may start later and in another task, as under `gather` or `wait_for`, where a scoped session means another
    session. As a `partial`, it still passes `inspect.iscoroutinefunction`.
    """

    def __call__(self, /, *args: Any, **kwargs: Any) -> Any:
        return self.func(self.args[0](), *args, **kwargs)
