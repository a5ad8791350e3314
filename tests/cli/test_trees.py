"""Repairing a tree of workflows from the command line."""

import json

import pytest

from tests.workflows.test_trees import Pages, dead_page, tree

pytestmark = pytest.mark.quick


def test_retry_by_id_reports_the_workflows_above(telha, open_queue):
    with open_queue() as queue:
        tree(queue, Pages(1, 2, 11)).run()
        first, *others = (str(dead_page(queue, number).job_id) for number in (1, 2, 11))
    assert telha("jobs", "retry", first).stderr == f"{first}: 1 parent workflow left dead until no child is dead\n"
    result = telha("jobs", "retry", *others, "--json")
    reported = [json.loads(line)["workflows"] for line in result.stdout.splitlines()]
    assert (reported, result.stderr) == ([{"retried": 1, "dead_children": 1}, {"retried": 2}], "")
