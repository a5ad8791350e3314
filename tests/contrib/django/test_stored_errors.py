"""The classes of a task's stored errors."""

import pytest

from telha_queue.contrib.django.results import describe_error, parse_error
from telha_queue.worker import Permanent

pytestmark = pytest.mark.quick


def test_error_of_the_library_keeps_its_stored_name():
    stored = describe_error(Permanent("declined"))
    assert stored.startswith("raised telha_queue.worker.retry_classification.Permanent\n")
    assert parse_error(stored).exception_class is Permanent
