"""What happens to stored jobs when a deploy adds or renames a parameter."""

from contextvars import copy_context
from typing import Annotated

import pytest
from pydantic import AliasChoices, Field

from telha_queue import App, Flow, JobSpec, JobState
from telha_queue.errors import ConfigError, JobFailed
from telha_queue.testing import run_due
from telha_queue.worker import JSON, TYPED, Job

pytestmark = pytest.mark.quick


def embed(text: list[str], language: list[str] = "en") -> list[str]:
    return [f"{each} {code}" for each, code in zip(text, language, strict=True)]


@pytest.mark.parametrize("codec", [TYPED, JSON], ids=["typed", "json"])
@pytest.mark.parametrize("order", [1, -1], ids=["old first", "new first"])
def test_default_of_a_batch_task_is_one_jobs_value(app: App, codec, order):
    task = app.task(batch=10, codec=codec)(embed)
    calls = [(("old",), "old en"), (("novo", "pt"), "novo pt")][::order]
    with app.testing():
        handles = [task.enqueue(*arguments) for arguments, _ in calls]
        assert [each.result(0) for each in handles] == [expected for _, expected in calls]
        assert copy_context().run(task.task.run, Job(task.enqueue("alone").record())) == ["alone en"]


@pytest.mark.parametrize("default", [["en"], [], None])
def test_default_for_the_whole_list_is_refused(app: App, default):
    def translate(language: list[str] = default) -> None: ...

    with pytest.raises(ConfigError, match=r"one job's value.*argument language"):
        app.task(batch=10)(translate)


def test_error_of_a_renamed_parameter_names_a_remedy_that_works(app: App):
    def read(path: str) -> str:
        return path

    def with_both_names(path: Annotated[str, Field(validation_alias=AliasChoices("path", "file"))]) -> str:
        return path

    renamed, repaired = app.task(read), app.task(with_both_names)
    with app.testing() as queue:
        dead, kept = (queue.enqueue(app.scope, each.kind, b'{"file":"a"}').job_id for each in (renamed, repaired))
        with pytest.raises(JobFailed, match=r"AliasChoices\(NEW_NAME, 'file'\)"):
            renamed.handle(dead).result(0)
        assert (repaired.handle(kept).result(0), repaired.enqueue("b").result(0)) == ("a", "b")


@pytest.mark.parametrize("style", ["task", "batch", "workflow"])
@pytest.mark.parametrize("method", ["gather", "start", "defer"])
def test_only_a_deferred_job_of_a_workflow_ignores_an_unknown_argument(app: App, style, method):
    deleted = []
    declare, function = {
        "task": (app.task("delete"), lambda name: deleted.insert(0, name)),
        "batch": (app.task("delete", batch=2), lambda name: deleted.extend([*name])),
        "workflow": (app.workflow("delete"), lambda flow, name: deleted.append(name)),
    }[style]
    declare(function)

    @app.workflow
    def rehearse(flow: Flow) -> None:
        spec = JobSpec("delete", b'{"name":"ann","dry_run":true}')
        getattr(flow, method)("delete", [spec] if method == "gather" else spec)

    with app.testing() as queue:
        rehearse.enqueue()
        queue.run_due()
        [job] = queue.list(kinds="delete")
    if method == "defer":
        assert (job.state, deleted) == (JobState.COMPLETED, ["ann"])
    else:
        assert (job.state, deleted) == (JobState.DEAD, [])
        assert "deploy a task that takes 'dry_run'" in job.last_error


@pytest.mark.parametrize("restarts", [False, True])
def test_resumed_workflow_rejects_an_unknown_argument(app: App, restarts):
    @app.workflow
    def delete(flow: Flow, dry_run: bool = False) -> str:
        if not dry_run:
            flow.restart(delete.spec(dry_run=True))
        flow.sleep("grace period", 1)
        return "kept"

    @(old := App("unused")).workflow("delete")
    def always_delete(flow: Flow) -> str:
        flow.sleep("grace period", 1)
        return "deleted"

    with app.testing() as queue:
        run = delete.enqueue() if restarts else delete.enqueue(dry_run=True)
        queue.run_due()
        queue.clock.advance(1)
        run_due(queue, old.tasks)
        assert "dry_run" in run.record().last_error
        # The arguments of a restart are a stored step, so their mismatch is retried.
        assert run.record().state is (JobState.PENDING if restarts else JobState.DEAD)
        if not restarts:
            run.retry()
        assert run.result(3600) == "kept"
