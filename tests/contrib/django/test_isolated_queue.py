"""The queue in memory that replaces the configured one during Django's tests."""

from contextlib import contextmanager

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.db import transaction
from django.test.utils import setup_test_environment, teardown_test_environment
from shop import tasks

from telha_queue import QueueConfig
from telha_queue.contrib.django import options
from telha_queue.errors import PayloadTooLarge


@contextmanager
def django_tests():
    setup_test_environment()
    try:
        yield
    finally:
        teardown_test_environment()
        options._test_queues["default"].close()


def job_ids(backend):
    return [str(job.job_id) for job in backend.queue.list()]


def test_configured_queue_is_left_alone(backend):
    real = tasks.echo.enqueue()
    with django_tests():
        result = tasks.echo.enqueue()
        assert job_ids(backend) == [result.id]
        backend.clear()
        assert job_ids(backend) == []
    with pytest.raises(ImproperlyConfigured, match="only the isolated queue"):
        backend.clear()
    assert job_ids(backend) == [real.id]


def test_database_is_ignored_and_config_applies(configure, database, tmp_path):
    address, config = f"postgresql:///shop?host={tmp_path}", QueueConfig(max_payload_bytes=2000)
    backend = configure(ADDRESS=address, DATABASE="default", CONFIG=config)
    with django_tests(), transaction.atomic():
        assert [tasks.echo.enqueue().id] == job_ids(backend)
        with pytest.raises(PayloadTooLarge):
            tasks.echo.enqueue("x" * 2000)


def test_isolation_can_be_turned_off(configure, location):
    backend = configure(**location, ISOLATE_TESTS=False)
    with django_tests():
        result = tasks.echo.enqueue()
        with pytest.raises(ImproperlyConfigured):
            backend.clear()
    assert job_ids(backend) == [result.id]
