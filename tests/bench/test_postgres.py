"""Tests for the clients and the report of the PostgreSQL benchmarks."""

from __future__ import annotations

from contextlib import closing

import pytest

pytest.importorskip("psycopg")

from bench.peers.adapters.postgresql import PostgresClient, PostgreSQL
from bench.peers.measure import Workload
from bench.peers.protocol import Durability
from bench.peers.smoke import check_life_cycle
from bench.postgres.databases import database
from bench.postgres.throughput import BARE, PGQUEUER, SUBJECT, QueueClient, summarize


@pytest.mark.parametrize("client_type", [QueueClient, PostgresClient])
def test_client_delivers_every_payload_once(postgres, client_type):
    with database(postgres) as url, closing(client_type(url)) as client:
        check_life_cycle(client, 7, PostgreSQL())


def test_result_is_ratio_of_medians():
    rates = {SUBJECT: [100, 200, 600], BARE: [200, 800, 300], PGQUEUER: [50, 50, 50]}
    rows = summarize(Workload(Durability.SYNC, 1, 4), rates)
    assert [(row.peer, row.value, row.rates) for row in rows] == [(BARE, 2 / 3, [200, 300]), (PGQUEUER, 4, [200, 50])]
