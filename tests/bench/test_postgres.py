"""Tests for the clients and the report of the PostgreSQL benchmarks."""

from __future__ import annotations

import shutil
from contextlib import closing
from pathlib import Path

import pytest

pytest.importorskip("psycopg")

from bench.peers.adapters.postgresql import PostgresClient, PostgreSQL
from bench.peers.measure import Workload
from bench.peers.protocol import Durability
from bench.peers.smoke import check_life_cycle
from bench.postgres.__main__ import PAGE, publish
from bench.postgres.databases import database
from bench.postgres.throughput import BARE, PGQUEUER, SUBJECT, QueueClient, summarize


@pytest.mark.parametrize("client_type", [QueueClient, PostgresClient])
def test_client_delivers_every_payload_once(postgres, client_type):
    with database(postgres) as url, closing(client_type(url)) as client:
        check_life_cycle(client, 7, PostgreSQL())


def test_page_reports_median_of_paired_ratios(tmp_path):
    page = Path(shutil.copy(PAGE, tmp_path))
    rates = {SUBJECT: [100, 200, 600], BARE: [200, 800, 300], PGQUEUER: [50, 50, 50]}
    publish(page, list(summarize(Workload(Durability.SYNC, 1, 4), rates)), "summary")
    assert [line.split(", vs ")[1] for line in page.read_text().splitlines() if line.startswith("| single")] == [
        "bare SKIP LOCKED | 0.50 x | at least 0.6 | **missed** | 200 vs 300 jobs/s; rounds 0.25 to 2.00 |",
        "pgqueuer | 4.00 x | at least 2 | met | 200 vs 50 jobs/s; rounds 2.00 to 12.00 |",
    ]
    assert page.read_text().endswith(PAGE.read_text().split("## Running")[1])
