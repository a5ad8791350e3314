"""The public value types are plain named tuples, so a copy made by unpacking has every field."""

import pytest

from telha_queue import JobSpec, QueueConfig, Unique
from telha_queue.limits import Limit
from telha_queue.search import JobFilter

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "value",
    [
        JobSpec("embed", cost=50_000),
        Limit("llm", cost_rate=(90_000, 60)),
        Unique.debounce("doc 7", max_wait_secs=60),
        JobFilter(text="invoice"),
        QueueConfig(purge_completed_after_secs=60),
    ],
    ids=lambda value: type(value).__name__,
)
def test_unpacking_keeps_every_field(value):
    assert type(value)(*value)._asdict() == value._asdict()
