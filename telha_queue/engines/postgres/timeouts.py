"""The server-side time limits of the queue's sessions.

They end the session of a client that has vanished, and so free its locks, within ten seconds.
"""

from __future__ import annotations

KEEPALIVES = {"tcp_keepalives_idle": "4", "tcp_keepalives_interval": "1", "tcp_keepalives_count": "4"}
"""For a server that waits for the rest of a request."""
UNREAD_REPLY = {"tcp_user_timeout": "8s"}
"""For a server that cannot send a reply, even if a pooler or proxy keeps the connection open."""
IDLE_TRANSACTION = {"idle_in_transaction_session_timeout": "9s"}
"""For a server that waits for the next statement."""

NO_TIME_LIMITS = """SELECT set_config(name, '0', true) FROM pg_settings WHERE name IN (
    'statement_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout', 'tcp_user_timeout'
)"""
"""Lifts the limits for a transaction that takes longer the larger the queue is. PostgreSQL 17 added the second."""


def set_statement(settings: dict[str, str], *, is_local: bool) -> str:
    """Return one statement that applies settings to the transaction, or else to the session."""
    return "SELECT " + ", ".join(f"set_config('{name}', '{value}', {is_local})" for name, value in settings.items())
