"""HTTP accepts and rejects the same jobs as an import, and its errors name the cause."""

from __future__ import annotations

import io
import json
from uuid import UUID

import jsonschema
import pytest

from telha_queue import Scope
from telha_queue.cli.job_lines import format_line, parse_line
from telha_queue.cli.line_reader import LineReader
from telha_queue.errors import JobError
from telha_queue.server.http.models import NewWorkItem
from tests.server.test_http import ITEMS
from tests.server.test_http_enqueue import BULK

JSON_TYPE = {"Content-Type": "application/json"}
VALUES = [None, True, 0, 3, 3.0, 2.5, -1, 300, "", "a", "3", "hold", "YQ==", [], ["a"], {}, {"a": "b"}, {"a": 1}]


def test_http_agrees_with_an_import(jobs, http_client, clock):
    def stored(job):
        jobs.cancel(job.scope, job.job_id)
        jobs.purge(job.scope, [job.job_id])
        return json.loads(format_line(job, clock())) | {"source": job.depends_on}

    def imported(data):
        [[line]] = LineReader(io.BytesIO(data), 10_000).batches(1)
        try:
            scope, spec, _ = parse_line(line.text, {"scope": Scope.SYSTEM})
            return stored(jobs.enqueue(scope, **spec._asdict()))
        except JobError as error:
            return str(error)

    client, parent, later = http_client(), jobs.enqueue(Scope.SYSTEM, "parent").job_id, clock() + 10**9
    times = [later, float(later), "2030-01-02", "2030-01-02 03:04:05+01:00", "2030-01-02t03:04z"]
    cases = [{name: value} for name in NewWorkItem.model_fields for value in VALUES]
    cases += [{name: value} for name in ("not_before", "expires_at") for value in times]
    cases += [{"unique": {"key": "k", name: each}} for name in ("until", "on_conflict", "kee") for each in VALUES]
    cases += [{"depends_on": [text]} for text in (str(parent).upper(), parent.hex, f"urn:uuid:{parent}")]
    schema = jsonschema.Draft202012Validator(NewWorkItem.model_json_schema())
    for case in cases:
        document = {"kind": "x"} | case
        expected = imported(json.dumps(document).encode())
        [outcome] = client.post(BULK, params={"atomic": False}, json=[document]).json()["outcomes"]
        actual = stored(jobs.find(UUID(outcome["job"]["job_id"]))) if outcome["job"] else outcome["error"]["message"]
        assert actual == expected, case
        assert schema.is_valid(document) or not outcome["job"], case
    data = '{"kind": "é", "priority": 3.0, "cost": null}\r\n'.encode("utf-8-sig")
    job_id = client.post(ITEMS, content=data, headers=JSON_TYPE).json()["job_id"]
    assert stored(jobs.find(UUID(job_id))) == imported(data)


@pytest.mark.quick
def test_errors_name_the_cause(http_client):
    client, missing = http_client(), "01936f2e-7c1a-7abc-8def-0123456789ab"
    for path, body, expected in [
        (ITEMS, '{"kind": "x", "priority": "high"}', "priority must be an integer, not 'high'"),
        (ITEMS, '{"kind": "x", "priority": 300}', "priority must be from 0 to 255, not 300"),
        (ITEMS, '{"kind": "x", "paylod": 1}', "unknown field 'paylod'; did you mean 'payload'?"),
        (ITEMS, '{"kind": "x", "unique": {"key": 7}}', "unique.key must be a string, not 7"),
        (ITEMS, f'{{"kind": "x", "depends_on": ["{missing}", "7"]}}', "depends_on[1]: '7' is not a job id"),
        (
            ITEMS,
            f'{{"kind": "x", "depends_on": ["{missing}"]}}',
            f"depends_on: job {missing} not found in scope system",
        ),
        (ITEMS, '"x"', "must be a JSON object"),
        (ITEMS, "", "the body is empty"),
        (ITEMS, '{\n "kind": "éé" "a": 1}', "invalid JSON at line 2, column 15 (Expecting ',' delimiter)"),
        (ITEMS, '{"payload": "' + "é" * 9000 + '",\n x}', "invalid JSON at line 2, column 2 "),
        (ITEMS, '{"kind": "é"}'.encode("cp1252"), "line 1, column 11 (invalid UTF-8"),
        (BULK, '{"kind": "x"}\n{"kind": "y"}', "line 2, column 1 (Extra data); send several jobs as one array"),
        ("/v1/pause", '{"knd": "x"}', "body: unknown field 'knd'; did you mean 'kind'?"),
        ("/v1/bulk/retry", '{"filter": {"sinse": 1}}', "body.filter: unknown field 'sinse'; did you mean 'since'?"),
        (
            "/v1/weights",
            '{"scope": "a", "weight": 0}',
            "body.weight: Input should be greater than or equal to 1, not 0",
        ),
    ]:
        assert expected in client.post(path, content=body, headers=JSON_TYPE).json()["message"]
    message = client.post(ITEMS, data={"kind": "x"}).json()["message"]
    assert message.endswith("Content-Type: application/json, not 'application/x-www-form-urlencoded'")
