"""Chooses the tests for `--quick` and `--shard`. The choice depends on the names of tests, never on their order.

The quick suite is chosen in two steps. `quick_tests` takes each file's share of tests, and `affordable_tests` then
omits most of those whose recorded CPU time is high. Nothing replaces a case that the second step omits.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from hashlib import sha256
from math import inf
from typing import NamedTuple

import pytest

from tests.checks.pages import page
from tests.parts import CONFORMANCE


class Share(NamedTuple):
    """How much of the tests with some costly resource is run: a number of cases of each test, and in each file."""

    cases_per_test: float = inf
    cases_per_file: float = inf


MARKER = "matrix(keep=[]): omit the test with --quick, except for the cases whose id matches a glob in `keep`"
OMITTED = Share(0, 0)
ENGINE_SHARES = {
    "memory": Share(),
    "rocks": Share(1, 2),
    "shared": Share(1, 1),
    "served": Share(1, 1),
    "tls": Share(1, 1),
    "async": Share(1, 1),
}
"""Other engines are omitted."""
CONFORMANCE_SHARES = ENGINE_SHARES | {"rocks": Share(1), "postgres": Share(1, 1)}
"""For tests/engine/ and tests/model/, whose subject is the engine."""
FIXTURE_SHARES = {
    **dict.fromkeys(("postgres", "start_child", "run_and_kill", "ldb", "telha_process", "shared_path"), Share(1, 2)),
    **dict.fromkeys(("serve", "server", "telha"), Share(1, 3)),
    **dict.fromkeys(("tmp_path", "tmpfs_path"), Share(1)),
}
"""For a test without an engine, the first fixture that it uses applies."""
MAX_TEST_MS = 50
"""The cheapest case of each test on each engine runs if it costs no more than this."""
MAX_CONFORMANCE_FILE_MS = 200
"""Likewise for the cheapest case of each conformance file on each engine."""
ESSENTIAL = (
    # The project's rules.
    "tests/checks/test_doc_configuration.py",
    "tests/checks/test_doc_references.py",
    "tests/checks/test_ext_layers.py",
    "tests/checks/test_guarantees.py",
    "tests/checks/test_imports.py",
    "tests/checks/test_layers.py",
    "tests/checks/test_reference_tables.py",
    "tests/compat/test_public_api.py",
    "tests/compat/test_stored_queue.py::test_contents_are_unchanged[format_1]",
    "tests/compat/test_stored_queue.py::test_contents_are_unchanged[postgres_1]",
    # Features whose main path no cheaper test takes.
    "tests/app/test_linger.py",
    "tests/app/test_on_dead.py::test_crash",
    "tests/checks/test_examples.py::test_readme_examples_are_repeatable",
    "tests/cli/test_fsck.py",
    "tests/cli/test_import_dry_run.py",
    "tests/cli/test_worker.py::test_worker_runs_tasks_until_sigterm",
    "tests/cli/test_worker_app.py::test_worker_uses_the_apps_queue",
    "tests/client/test_async.py",
    "tests/contrib/celery/test_tasks.py::test_result_and_completed_job",
    "tests/demo/test_demo.py::test_ingests_every_file_despite_failures",
    "tests/model/test_model.py::test_engine_matches_reference[rocks-full]",
    "tests/pages/test_contents.py",
    "tests/pages/test_listing.py",
    "tests/postgres/test_application_transaction.py::test_completion_follows_the_transaction",
    "tests/postgres/test_copy.py::test_a_released_queue_survives_the_round_trip",
    "tests/postgres/test_notifications.py",
    "tests/rocks/test_fork.py",
    "tests/rocks/test_manifest.py::test_placeholder_is_replaced",
    "tests/server/test_http.py",
    "tests/server/test_mcp.py::test_counts_pages_scopes_and_pauses",
    "tests/worker/test_process_pool.py::test_process_task_runs_in_child_with_job_operations[rocks]",
)
"""The files, tests and cases that are never omitted for their cost. Shares and markers still apply."""
FULL_SUITE_ONLY = ("tests/torture/", "tests/client/test_released_peers.py")
"""A guarantee's citation does not select these tests, which run for long or compile an earlier release."""
QUICK_DIVISOR = 5
SEED = 1
"""Fixed, so that the quick suite is the same on every run."""
TEST_REFERENCE = re.compile(r"`(tests/[\w/]+\.py)::(\w+)`")

is_quick = False
"""Set before the test modules are imported."""


def scaled(count: int) -> int:
    """Return the number of rounds for a random or racing test: `count` in the full suite, a fifth in the quick one."""
    return max(2, count // QUICK_DIVISOR) if is_quick else count


def quick_tests(items: Iterable[pytest.Item]) -> set[pytest.Item]:
    """Return each file's share of tests, and at least one case of every test that a guarantee cites."""
    shuffled = sorted(items, key=lambda item: (_digest(_function_id(item)), _digest(item.nodeid)))
    chosen = set(_within_shares(shuffled))
    missing = _cited_tests() - {_function_id(item) for item in chosen}
    for item in sorted(shuffled, key=lambda item: _share_of(item)[0] != "rocks"):  # the cheapest durable engine
        if _function_id(item) in missing:
            missing.remove(_function_id(item))
            chosen.add(item)
    return chosen


def affordable_tests(items: Iterable[pytest.Item], costs_ms: Mapping[str, int]) -> set[pytest.Item]:
    """Omit costly cases, but leave at least one of each file and of every test that a guarantee cites."""

    def cost_ms(item: pytest.Item) -> int:
        return costs_ms.get(item.nodeid, 0)

    by_cost = sorted(items, key=lambda item: (cost_ms(item), item.nodeid))
    chosen = {item for item in by_cost if item.nodeid not in costs_ms or _is_essential(item)}
    chosen |= _first_of_each(by_cost, lambda item: item.path)

    cheap = [item for item in by_cost if cost_ms(item) <= MAX_TEST_MS]
    chosen |= _first_of_each(cheap, lambda item: (_function_id(item), _engine_of(item)))

    conformance = [item for item in by_cost if item.path.parent.name in CONFORMANCE]
    cheap = [item for item in conformance if cost_ms(item) <= MAX_CONFORMANCE_FILE_MS]
    chosen |= _first_of_each(cheap, lambda item: (item.path, _engine_of(item)))

    cited = _cited_tests()
    durable_first = sorted(by_cost, key=lambda item: _engine_of(item) != "rocks")
    return chosen | _first_of_each([item for item in durable_first if _function_id(item) in cited], _function_id)


def is_in_shard(item: pytest.Item, number: int, count: int) -> bool:
    """Whether a case is in one of `count` shards of about equal size. The number wraps around."""
    return _digest(item.nodeid) % count == number % count


def _within_shares(items: Iterable[pytest.Item]) -> Iterator[pytest.Item]:
    """A case that its marker keeps is exempt from the shares, except from an engine's per file."""
    counts: Counter[object] = Counter()
    for item in items:
        resource, share = _share_of(item)
        test, file = (_function_id(item), resource), (item.path, resource)
        if marker := item.get_closest_marker("matrix"):
            if not any(fnmatchcase(_case_id(item), pattern) for pattern in marker.kwargs.get("keep", ())):
                continue
            share = Share(inf, share.cases_per_file) if "engines" in item.fixturenames else Share()
        if counts[test] < share.cases_per_test and counts[file] < share.cases_per_file:
            counts.update((test, file))
            yield item


def _first_of_each(items: list[pytest.Item], group_of: Callable[[pytest.Item], object]) -> set[pytest.Item]:
    return set({group_of(item): item for item in reversed(items)}.values())


def _is_essential(item: pytest.Item) -> bool:
    return any(name in ESSENTIAL for name in (item.nodeid.partition("::")[0], _function_id(item), item.nodeid))


def _cited_tests() -> set[str]:
    references = TEST_REFERENCE.findall(page("docs/reference/guarantees.md"))
    return {f"{path}::{name}" for path, name in references if not path.startswith(FULL_SUITE_ONLY)}


def _digest(name: str) -> int:
    return int.from_bytes(sha256(f"{SEED} {name}".encode()).digest())


def _function_id(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _engine_of(item: pytest.Item) -> str | None:
    return item.callspec.params["engines"] if "engines" in item.fixturenames else None


def _share_of(item: pytest.Item) -> tuple[str | None, Share]:
    """Return the engine or fixture that makes a test costly, if any, and its share."""
    if engine := _engine_of(item):
        shares = CONFORMANCE_SHARES if item.path.parent.name in CONFORMANCE else ENGINE_SHARES
        return engine, shares.get(engine, OMITTED)
    return next(((name, share) for name, share in FIXTURE_SHARES.items() if name in item.fixturenames), (None, Share()))


def _case_id(item: pytest.Item) -> str:
    return item.callspec.id if hasattr(item, "callspec") else ""
