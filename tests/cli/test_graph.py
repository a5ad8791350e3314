"""`telha jobs graph`, and dependencies in other commands."""

from __future__ import annotations

import json

import pytest

from telha_queue.cli.exits import REJECTED
from telha_queue.job import JobSpec
from telha_queue.scope import Scope

ACME = Scope.named("acme")


@pytest.fixture
def graph(open_queue):
    """split -> five pages (two completed, one dead) -> join -> publish and notify."""
    split = JobSpec("split")
    pages = [JobSpec("page", depends_on=[split])] * 5
    join = JobSpec("join", depends_on=pages)
    dependents = [JobSpec("publish", depends_on=[join, split]), JobSpec("notify", depends_on=[join])]
    with open_queue() as queue:
        jobs = queue.enqueue_many(ACME, [split, *pages, join, *dependents], atomic=True)
        queue.complete(queue.lease_next(ACME, worker_id="w"))
        first, second, third = queue.lease_many(ACME, 3, worker_id="w")
        queue.complete_many([first, third])
        queue.fail(second, "ValueError: torn", retryable=False)
    return jobs


def tree_lines(result):
    """Return the JOB column of each line."""
    assert result.exit_code == 0, result.stderr
    header, *lines = result.stdout.splitlines()
    column = header.index("JOB")
    return [line[column:] for line in lines]


@pytest.mark.quick
def test_graph_draws_dependencies_and_dependents(telha, graph):
    assert tree_lines(telha("jobs", "graph", graph[6].job_id)) == [
        "┌─ page",
        "├─ page",
        "├─ page",
        "├─ page",
        "│  ┌─ split",
        "├─ page: not retryable; ValueError: torn",
        "join: held: waits for 3 jobs, of which 1 is dead",
        "├─ publish: held: waits for 1 job",
        "└─ notify: held: waits for 1 job",
    ]


def test_graph_honours_depth_and_limit(telha, graph):
    assert tree_lines(telha("jobs", "graph", graph[7].job_id, "--depth", 2, "--limit", 1)) == [
        "┌─ 1 more: 1 completed",
        "│  ┌─ 4 more: 2 pending, 2 completed",
        "│  ├─ page: not retryable; ValueError: torn",
        "├─ join: held: waits for 3 jobs, of which 1 is dead",
        "publish: held: waits for 1 job",
    ]
    assert tree_lines(telha("jobs", "graph", graph[0].job_id, "--depth", 1)) == [
        "split",
        "├─ page: not retryable; ValueError: torn",
        "├─ page",
        "├─ page",
        "├─ publish: held: waits for 1 job",
        "├─ page",
        "└─ page",
    ]


def test_graph_json_has_jobs_and_edges(telha, graph):
    document = json.loads(telha("jobs", "graph", graph[1].job_id, "--json", "--depth", 1).stdout)
    split, page, join = (str(graph[n].job_id) for n in (0, 1, 6))
    assert document["job_id"] == page
    assert {job["job_id"]: job["state"] for job in document["jobs"]} == {
        split: "completed",
        page: "completed",
        join: "pending",
    }
    assert sorted(document["edges"]) == [[split, page], [page, join]]


def test_graph_marks_purged_job_as_removed(telha, graph, open_queue):
    with open_queue() as queue:
        queue.purge(ACME, [graph[0].job_id])
    result = telha("jobs", "graph", graph[1].job_id)
    assert f"{graph[0].job_id}  removed    ┌─" in result.stdout
    assert telha("jobs", "graph", graph[0].job_id).exit_code == REJECTED


def test_list_and_show_describe_blocked_job(telha, graph):
    assert "held: waits for 3 jobs, of which 1 is dead" in telha("jobs", "list", "--kind", "join").stdout
    result = telha("jobs", "show", graph[6].job_id)
    assert result.stderr == f"to see its dependencies: telha jobs graph {graph[6].job_id}\n"
    output = result.stdout
    assert "pending, held: waits for 3 jobs, of which 1 is dead" in output
    assert "on 5 jobs; if one dies: hold" in output
    document = json.loads(telha("jobs", "show", "--json", graph[6].job_id).stdout)
    assert (len(document["depends_on"]), len(document["waits_for"]), document["dependency_policy"]) == (5, 3, "hold")


def test_enqueue_with_dependencies(telha, graph, open_queue):
    dead = next(job for job in json_lines(telha("jobs", "list", "--state", "dead", "--json")))["job_id"]
    args = ("jobs", "enqueue", "more", "--scope", "acme", "--depends-on", dead, "--depends-on", graph[6].job_id)
    blocked = json.loads(telha(*args, "--json").stdout)
    assert blocked["waits_for"] == [dead, str(graph[6].job_id)]
    cancelled = json.loads(telha(*args, "--json", "--dependency-policy", "cancel").stdout)
    assert (cancelled["state"], cancelled["dead_reason"]) == ("dead", "dependency")
    wrong_scope = telha("jobs", "enqueue", "more", "--depends-on", dead)
    expected = f"telha: no job {dead} in scope system; pass --scope\n"
    assert (wrong_scope.exit_code, wrong_scope.stderr) == (REJECTED, expected)


def json_lines(result):
    return map(json.loads, result.stdout.splitlines())
