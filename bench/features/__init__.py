"""What each feature costs: how fast workers drain small tasks with it, over their rate without it."""

from __future__ import annotations

from typing import NamedTuple

ENGINES = {"directory": "directory", "postgres": "PostgreSQL", "server": "server"}
DIRECTORY_ONLY, WITHOUT_SERVER = ("directory",), ("directory", "postgres")


class Case(NamedTuple):
    description: str
    engines: tuple[str, ...] = tuple(ENGINES)
    units: int = 1
    """The calls of a handler or step for each job of the backlog."""
    tenants: int = 1
    is_fast: bool = False
    """Whether it needs the plain case's backlog to fill the timed window. Other cases get half of it."""


CASES = {
    "plain": Case("an empty task", is_fast=True),
    "lifespan": Case("one resource", DIRECTORY_ONLY, is_fast=True),
    "middleware": Case("one hook", DIRECTORY_ONLY, is_fast=True),
    "models": Case("a pydantic argument and result", DIRECTORY_ONLY, is_fast=True),
    "fair": Case("100 tenants", WITHOUT_SERVER, tenants=100),
    "running": Case("a limit for each of 100 tenants", WITHOUT_SERVER, tenants=100),
    "ordered": Case("2,000 ordered groups", WITHOUT_SERVER),
    "progress": Case("one report per job", WITHOUT_SERVER),
    "completing": Case("a transaction that enqueues a job", units=2),
    "steps": Case("workflows of 10 steps", units=10),
    "gather": Case("workflows of 48 children", units=50),
    "production": Case("fairness, a limit, retention, hooks, a timeout and an idle batch task", tenants=100),
}
