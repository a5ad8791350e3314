"""The Celery app. It differs between the brokers only in its URL."""

from __future__ import annotations

import os
from pathlib import Path

from celery import Celery

import telha_queue.contrib.celery  # noqa: F401
from bench.ledger import Ledger


def create_app(url: str, keeps_results: bool, ledger: Ledger) -> Celery:
    app = Celery(broker=url, backend=url if keeps_results else None, set_as_current=False)

    @app.task(name="noop", shared=False)
    def noop(number: int) -> int:
        return ledger.record(number)

    return app


if "BENCH_LEDGER" in os.environ:  # in the worker
    app = create_app(
        os.environ["BENCH_URL"], bool(os.environ["BENCH_RESULTS"]), Ledger(Path(os.environ["BENCH_LEDGER"]))
    )
