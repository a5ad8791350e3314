"""Cuts connections before, during and after commits, directly and in front of PgBouncer.

The pass criteria are those of workload.py.
"""

from __future__ import annotations

from contextlib import nullcontext
from functools import partial
from itertools import cycle, islice

from tests.postgres.proxy import Cut, CuttingProxy
from tests.postgres.servers import PgBouncer, Server, url_of
from tests.torture.harness import Harness, Request, Result
from tests.torture.postgres.workload import Workload

CUT_PROBABILITY = 0.25
"""Applies to resent requests too, so some calls are cut several times."""


def run(request: Request, *, is_pooled: bool = False) -> Result:
    rng, cuts = request.rng("cuts"), islice(cycle(Cut), request.cycles)
    with Server() as server, PgBouncer(server, pool_size=2) if is_pooled else nullcontext(server) as endpoint:
        workload = Workload(endpoint.dsn, request)
        proxy = CuttingProxy(endpoint.directory, lambda: next(cuts, None) if rng.random() < CUT_PROBABILITY else None)
        with proxy, workload.running(url_of(proxy.directory)):
            while proxy.cuts.total() < request.cycles and workload.advance():
                pass
        return workload.verify(proxy.cuts.total(), {cut.value: count for cut, count in proxy.cuts.items()})


DIRECT = Harness(
    name="pg-cuts",
    description="Cuts PostgreSQL connections around COMMIT",
    unit="cuts",
    ci=48,
    nightly=1000,
    run=run,
)
POOLED = Harness(
    name="pg-pooler",
    description="Cuts connections to PgBouncer in transaction mode",
    unit="cuts",
    ci=48,
    nightly=1000,
    run=partial(run, is_pooled=True),
)
