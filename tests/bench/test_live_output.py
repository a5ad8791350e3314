"""Tests for the benchmark of live output."""

from __future__ import annotations

from bench.load import Options


def test_readers_share_threads_and_connections(postgres_url, tmp_path):
    from bench.output.__main__ import run  # needs psycopg

    results = run("postgres", lambda: postgres_url, Options(True, tmp_path))
    assert [result.passes for result in results if result.unit in ("threads", "sockets")] == [True, True]
