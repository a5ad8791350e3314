"""A short schemathesis run that checks the API against its OpenAPI schema."""

from __future__ import annotations

from typing import Any

import schemathesis
from hypothesis import HealthCheck, Phase, given, seed, settings
from schemathesis.specs.openapi.checks import negative_data_rejection, positive_data_acceptance

from telha_queue import Queue
from tests.server.conftest import ACME, HttpClientFactory, Serve

EXAMPLES = 12
OPERATIONS = 45
EXCLUDED_CHECKS = [positive_data_acceptance]
"""Schema-valid input may be rejected: the schema cannot express scope syntax or that names must be printable."""


def test_responses_conform_to_schema(jobs: Queue, serve: Serve) -> None:
    for _ in range(3):
        jobs.enqueue(ACME, "ingest:pdf", b"{}")
    schema = schemathesis.openapi.from_url(f"{serve().listeners[-1].address}/openapi.json")
    results = [fuzz_operation(entry.ok()) for entry in schema.get_all_operations()]
    assert len(results) == OPERATIONS


def test_schema_declares_bearer_tokens(http_client: HttpClientFactory) -> None:
    document = http_client().get("/openapi.json").json()
    scheme = document["components"]["securitySchemes"]["token"]
    assert (scheme["type"], scheme["scheme"]) == ("http", "bearer")
    assert document["security"] == [{"token": []}, {}]


def fuzz_operation(operation: Any) -> None:
    """Send valid and invalid requests to one operation, and validate each response."""

    @seed(1)
    @settings(
        max_examples=EXAMPLES,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(case=operation.as_strategy() | operation.as_strategy(schemathesis.GenerationMode.NEGATIVE))
    def check(case: Any) -> None:
        # A list or an object is sent as a repeated parameter, of which the server takes the last value or all.
        repeats = any(isinstance(value, list | dict) for value in (case.query or {}).values())
        case.call_and_validate(excluded_checks=[*EXCLUDED_CHECKS, *([negative_data_rejection] if repeats else [])])

    check()
