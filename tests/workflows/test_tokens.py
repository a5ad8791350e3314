"""Workflows through a server, with tokens that are limited to one tenant."""

from contextlib import ExitStack

import pytest

from telha_queue import App, Flow, JobState
from telha_queue.errors import JobNotFound, PermissionDenied
from telha_queue.server.access import Permission
from telha_queue.workflows import read_steps, send_signal
from tests.app.test_workflow_loops import check_every_call
from tests.polling import TIMEOUT_SECS, wait_until
from tests.server.conftest import ACME, GLOBEX
from tests.server.conftest import directory as directory
from tests.server.conftest import jobs as jobs
from tests.server.conftest import serve as serve
from tests.server.conftest import tokens as tokens

WORKER = (Permission.READ, Permission.WRITE, Permission.ENQUEUE, Permission.LEASE)


def double(number: int) -> int:
    return 2 * number


@pytest.fixture
def make_app(serve, tokens, tmpfs_path):
    """make_app(name, scope, permissions): an app whose new token has only those."""
    address = f"unix:{tmpfs_path}/grpc"
    serve(http=None, grpc=address)
    with ExitStack() as stack:

        def make(name, scope, permissions):
            app = App(address, scope=scope, token=tokens.create(name, [scope], permissions))
            stack.callback(app.close)
            return app

        yield make


def start_worker(app):
    """Declare the workflow, start a worker that stops with the app, and return the workflow."""
    child = app.task()(double)

    @app.workflow()
    def order(flow: Flow) -> list[int | str]:
        number = flow.step("double", double, 1)
        children = flow.gather("children", [child.spec(number), child.spec(5)])
        return [*children, flow.wait("approved", str)]

    app.worker(scope=app.scope).start()
    return order


@pytest.fixture
def run(make_app):
    """A workflow of ACME that has run a step and its children, and waits for a signal."""
    run = start_worker(make_app("worker", ACME, WORKER)).enqueue()
    wait_until(lambda: len(run.steps()) == 3)
    return run


def test_workflow_runs_with_a_tenant_token(run):
    run.signal("approved", "yes")
    assert run.result(TIMEOUT_SECS) == [4, 10, "yes"]
    assert [step.name for step in run.steps()] == ["double", "children", "approved"]


def test_endless_workflow_needs_no_further_permission(make_app, monkeypatch):
    check_every_call(make_app("worker", ACME, WORKER), monkeypatch, late_secs=0)  # the server's clock stands still


@pytest.mark.quick
def test_enqueue_only_token_can_signal_but_not_read(run, make_app):
    queue = make_app("producer", ACME, [Permission.ENQUEUE]).queue
    with pytest.raises(PermissionDenied):
        next(read_steps(queue, ACME, run.job_id))
    send_signal(queue, ACME, run.job_id, "approved", "yes", idempotency_key="approval")
    assert run.result(TIMEOUT_SECS) == [4, 10, "yes"]


def test_other_tenant_can_neither_read_nor_signal(run, make_app, jobs):
    other = make_app("other", GLOBEX, WORKER)
    order = start_worker(other)
    with pytest.raises(JobNotFound):
        order.handle(run.job_id)
    assert [*read_steps(other.queue, GLOBEX, run.job_id)] == []
    with pytest.raises(PermissionDenied):
        next(read_steps(other.queue, ACME, run.job_id))
    with pytest.raises(PermissionDenied):
        send_signal(other.queue, ACME, run.job_id, "approved", "no")
    with pytest.raises(JobNotFound):
        send_signal(other.queue, GLOBEX, run.job_id, "approved", "no")

    # A sender that cannot read skips that check, and its job dies instead.
    sender = send_signal(make_app("producer", GLOBEX, [Permission.ENQUEUE]).queue, GLOBEX, run.job_id, "approved", "no")
    assert other.queue.wait(GLOBEX, sender.job_id, TIMEOUT_SECS).state is JobState.DEAD
    assert "does not exist" in jobs.get(GLOBEX, sender.job_id).last_error

    run.signal("approved", "yes")
    assert run.result(TIMEOUT_SECS) == [4, 10, "yes"]
