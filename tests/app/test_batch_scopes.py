"""What a batch handler enqueues stays in the scope of its jobs."""

import pytest

from telha_queue import App, JobState, current_jobs

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("is_async", [False, True])
def test_follow_up_inherits_the_scope_of_a_batch(app: App, is_async):
    @app.task
    def index() -> None: ...

    def embed(page: list[int]) -> list[str]:
        return [str(app.handle(index.enqueue().job_id).scope) for _ in page]

    async def embed_async(page: list[int]) -> list[str]:
        return [str((await index.enqueue_async()).scope) for _ in page]

    task = app.task(batch=10)(embed_async if is_async else embed).options(scope="acme")
    with app.testing():
        handles = [task.enqueue(page) for page in range(3)]
        assert [each.result(0) for each in handles] == ["acme"] * 3
        assert index.enqueue().scope == app.scope


@pytest.mark.parametrize("is_explicit", [False, True])
def test_batch_of_several_scopes_needs_an_explicit_one(app: App, is_explicit):
    @app.task
    def index() -> None: ...

    @app.task(batch=10, max_attempts=1)
    def embed() -> None:
        for job in current_jobs():
            (index.options(scope=job.scope) if is_explicit else index).enqueue()

    with app.testing() as queue:
        handles = [embed.options(scope=name).enqueue() for name in ("acme", "zeta")]
        queue.run_due()
        scopes = sorted(str(job.scope) for job in queue.list(kinds="index"))
        record = handles[0].record()
    if is_explicit:
        assert (record.state, scopes) == (JobState.COMPLETED, ["acme", "zeta"])
    else:
        assert scopes == []
        assert "options(scope=job.scope)" in record.last_error


def test_batch_handler_can_wait_for_a_job_in_a_test(app: App):
    @app.task
    def double(number: int) -> int:
        return 2 * number

    @app.task(batch=10)
    def relay(number: list[int]) -> list[int]:
        return [double.enqueue(each).result(0) for each in number]

    with app.testing():
        handles = [relay.enqueue(1), relay.enqueue(2)]
        assert [each.result(0) for each in handles] == [2, 4]
