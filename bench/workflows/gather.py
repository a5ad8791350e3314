"""Time one workflow that gathers many children, from its enqueue to its result."""

from __future__ import annotations

from collections.abc import Iterator

from bench.load import Measurement, Options, time_call
from bench.peers.protocol import expect
from bench.workflows import LIMIT_SECS
from bench.workflows.application import serving
from bench.workflows.stores import empty_store


def run(options: Options, engine: str) -> Iterator[Measurement]:
    children = options.size(100_000, 1500)
    with empty_store(engine, options) as store, serving(store.location, store.directory) as (workflows, _):
        secs = time_call(lambda: expect(workflows.parent.enqueue(children).result(LIMIT_SECS), "wrong results"))
    label = f"{engine}, gather of {children:,} children"
    yield Measurement(label, secs, unit="s", detail=f"{children / secs:,.0f} children/s")
