"""How options pass from a decorator, or from `options`, to the worker and the stored job."""

import dataclasses
from datetime import timedelta

import pytest

from telha_queue import JobSpec, Scope
from telha_queue.errors import ConfigError
from telha_queue.tasks.options import ExplicitJobOptions, ExplicitTaskOptions, JobDefaults, Limits
from telha_queue.testing import memory_queue
from telha_queue.worker import periodic, task

pytestmark = pytest.mark.quick


def handler(job) -> None: ...


def test_every_option_has_a_destination():
    assert ExplicitJobOptions.__optional_keys__ <= set(JobSpec._fields)
    limits = {each.name for each in dataclasses.fields(Limits)}
    others = ExplicitTaskOptions.__optional_keys__ - JobDefaults.__optional_keys__ - limits
    assert others == {"keeps_result", "output", "process"}


def test_options_reach_the_defaults_and_limits():
    assert task("a")(handler).defaults == {"priority": 128, "max_attempts": None}
    declared = task("a", priority=1, timeout_secs=timedelta(minutes=1))(handler)
    assert declared.limits.timeout_secs == 60
    delayed = declared.options(delay_secs=timedelta(minutes=2))
    assert delayed.defaults == {"priority": 1, "max_attempts": None, "delay_secs": 120}


@pytest.mark.parametrize("name", ["max_retries", "is_async", "payload"])
def test_unknown_option_is_rejected(app, name):
    declared = task("a")(handler)
    for call in (
        lambda **options: task("a", **options),
        lambda **options: app.task(handler, **options),
        declared.options,
    ):
        with pytest.raises(TypeError, match=f"unexpected keyword argument '{name}'"):
            call(**{name: 1})


def test_iterator_of_dependencies_applies_to_every_job():
    with memory_queue() as queue:
        parent = queue.enqueue(Scope.SYSTEM, "parent")
        child = task("child")(handler).options(depends_on=iter([parent]))
        for _ in range(2):
            assert [*child.enqueue(queue, Scope.SYSTEM).depends_on] == [parent.job_id]


@pytest.mark.parametrize("options", [{"scope": "acme"}, {"priority": 1}])
def test_copy_of_an_apps_task_cannot_be_periodic(app, options):
    @app.task
    def report() -> None: ...

    with pytest.raises(ConfigError, match="without options"):
        periodic(every_secs=60)(report.options(**options))


def test_tick_keeps_the_headers_of_its_task(app):
    report = periodic(every_secs=60)(task("report")(handler).options(headers={"region": "eu"}))
    with app.testing(tasks=[report]) as queue:
        assert [job.headers["region"] for job in queue.advance(60)] == ["eu"]
