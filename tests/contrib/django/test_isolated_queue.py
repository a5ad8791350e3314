"""The queue in memory that replaces the configured one during Django's tests."""

from contextlib import contextmanager
from uuid import UUID

import pytest
from django.conf import settings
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


@pytest.fixture
def configure_project(monkeypatch, configure):
    """Like `configure`, but the project's own settings have these OPTIONS too."""
    project = settings.TASKS["default"]

    def configure_project(**given):
        monkeypatch.setitem(project, "OPTIONS", given)
        return configure(**given)

    return configure_project


def test_configured_queue_is_left_alone(configure_project, location):
    backend = configure_project(**location)
    real = tasks.echo.enqueue()
    with django_tests():
        result = tasks.echo.enqueue()
        assert job_ids(backend) == [result.id]
        backend.clear()
        assert job_ids(backend) == []
    with pytest.raises(ImproperlyConfigured, match="only the isolated queue"):
        backend.clear()
    assert job_ids(backend) == [real.id]


def test_outbox_outside_tests_leaves_the_real_queue_in_use(configure_project, location, monkeypatch):
    backend = configure_project(**location)
    before = tasks.echo.enqueue()
    monkeypatch.setattr("django.core.mail.outbox", [], raising=False)  # as the locmem email backend does
    after = tasks.echo.enqueue()
    assert job_ids(backend) == [before.id, after.id]


@pytest.mark.quick
def test_database_is_ignored_and_config_applies(configure_project, database, tmp_path):
    address, config = f"postgresql:///shop?host={tmp_path}", QueueConfig(max_payload_bytes=2000)
    backend = configure_project(ADDRESS=address, DATABASE="default", CONFIG=config)
    with django_tests(), transaction.atomic():
        assert [tasks.echo.enqueue().id] == job_ids(backend)
        with pytest.raises(PayloadTooLarge):
            tasks.echo.enqueue("x" * 2000)


@pytest.mark.parametrize("location", ["directory", "unix"], indirect=True)
def test_overridden_location_is_used(configure_project, configure, location, tmp_path):
    configure_project(PATH=tmp_path / "project")
    backend = configure(**location)
    foreign = tasks.echo.enqueue()
    with django_tests():
        result, finished = tasks.echo.enqueue(), tasks.echo.enqueue()
        assert job_ids(backend) == [foreign.id, result.id, finished.id]
        backend.queue.cancel(backend.scope, UUID(finished.id))
        backend.clear()
        assert job_ids(backend) == [foreign.id]
    assert not (tmp_path / "project").exists()


@pytest.mark.quick
@pytest.mark.parametrize(("name", "more"), [("project/", {}), ("link", {}), ("other", {"ISOLATE_TESTS": True})])
def test_other_overrides_stay_isolated(configure_project, configure, tmp_path, name, more):
    (tmp_path / "link").symlink_to(tmp_path / "project")
    configure_project(PATH=tmp_path / "project")
    with django_tests():
        backend = configure(PATH=f"{tmp_path}/{name}", MAX_ATTEMPTS=2, **more)
        assert [tasks.echo.enqueue().id] == job_ids(backend)
    assert not (tmp_path / name).exists()


@pytest.mark.quick
@pytest.mark.parametrize("name", ["project", "link"])
@pytest.mark.parametrize("order", [1, -1])
def test_a_directory_and_its_socket_are_one_queue(configure_project, configure, tmp_path, name, order):
    (tmp_path / "link").symlink_to(tmp_path / "project")
    socket = {"ADDRESS": f"unix:{tmp_path}/{name}/telha.sock", "PATIENCE_SECS": 0.1}
    own, overriding = [{"PATH": tmp_path / "project"}, socket][::order]
    configure_project(**own)
    with django_tests():
        backend = configure(**overriding)
        assert [tasks.echo.enqueue().id] == job_ids(backend)
    assert not (tmp_path / "project").exists()


def test_isolation_can_be_turned_off(configure, location):
    backend = configure(**location, ISOLATE_TESTS=False)
    with django_tests():
        result = tasks.echo.enqueue()
        with pytest.raises(ImproperlyConfigured):
            backend.clear()
    assert job_ids(backend) == [result.id]
