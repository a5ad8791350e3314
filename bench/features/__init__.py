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
    weight: int = 1
    """Divides the backlog of a case whose units are large."""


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
"""The published cases, each on its `engines`."""

DRAINS = CASES | {
    "tenants": Case("100 tenants, without fairness", tenants=100),
    "rate": Case("a rate limit for each of 100 tenants", tenants=100),
    "idle-limit": Case("a limit on another task"),
    "idle-batch": Case("a batch task without jobs"),
    "retention": Case("finished jobs are purged after a second"),
    "unique": Case("a unique key"),
    "timeout": Case("a timeout"),
    "process": Case("a process task", weight=5),
    "batch": Case("batches of 64", is_fast=True),
    "document": Case("a payload of 20 kB", weight=10),
    "progress-twice": Case("two reports with a text"),
    "checkpoint": Case("a durable checkpoint"),
    "output": Case("one emitted item"),
    "dies": Case("a permanent failure"),
    "on-dead": Case("a reaction that is never needed"),
    "chain": Case("a handler that enqueues a job", units=2),
    "short-workflow": Case("workflows of 2 steps", units=2),
    "document-steps": Case("workflows of 10 steps that return 20 kB", units=10, weight=4),
    "small-gather": Case("workflows of 4 children", units=6),
    "async": Case("an empty coroutine", is_fast=True),
    "async-progress": Case("one report per coroutine"),
    "async-chain": Case("a coroutine that enqueues a job", units=2),
    "async-completing": Case("a coroutine's transaction that enqueues a job", units=2),
    "async-steps": Case("async workflows of 10 steps", units=10),
}
"""Every case that times the drain of a backlog. `calls` has the others."""
