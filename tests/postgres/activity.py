"""Waits for sessions of a test server to reach a state."""

from tests.postgres.servers import Server


def wait_until_blocked(server: Server, sessions: int = 1) -> None:
    """Wait until exactly this many sessions are waiting for a lock."""
    server.wait_until(lambda: server.execute("SELECT count(*) FROM pg_locks WHERE NOT granted") == [(sessions,)])


def disconnect(server: Server, condition: str) -> None:
    """End the queues' sessions that match a condition on pg_stat_activity."""
    sessions = f"pg_stat_activity WHERE application_name = 'telha' AND {condition}"
    assert server.execute(f"SELECT pg_terminate_backend(pid, 20000) FROM {sessions}")
