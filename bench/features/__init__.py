"""What each feature costs: how fast workers drain small tasks with it, over their rate without it."""

from __future__ import annotations

from typing import NamedTuple

ENGINES = {"directory": "directory", "postgres": "PostgreSQL", "server": "server"}


class Case(NamedTuple):
    description: str
    targets: tuple[float, ...]
    """Fractions of the plain rate, in the order of ENGINES. An engine without one is not measured."""
    units: int = 1
    """The calls of a handler or step for each job of the backlog."""
    tenants: int = 1

    def target(self, engine: str) -> float | None:
        return dict(zip(ENGINES, self.targets, strict=False)).get(engine)


CASES = {
    "plain": Case("an empty task", (1, 1, 1)),
    "lifespan": Case("one resource", (0.85,)),
    "middleware": Case("one hook", (0.60,)),
    "models": Case("a pydantic argument and result", (0.50,)),
    "fair": Case("100 tenants", (0.32, 0.30), tenants=100),
    "running": Case("a limit for each of 100 tenants", (0.32, 0.25), tenants=100),
    "ordered": Case("2,000 ordered groups", (0.32, 0.18)),
    "progress": Case("one report per job", (0.20, 0.20)),
    "completing": Case("a transaction that enqueues a job", (0.20, 0.20, 0.10), units=2),
    "steps": Case("workflows of 10 steps", (0.15, 0.20, 0.08), units=10),
    "gather": Case("workflows of 48 children", (0.15, 0.12, 0.10), units=50),
    "production": Case(
        "fairness, a limit, retention, hooks, a timeout and an idle batch task", (0.28, 0.20, 0.18), tenants=100
    ),
}
