"""What an integration can learn about the branch that it runs in."""

import asyncio

import pytest

from telha_queue import App, AsyncFlow
from telha_queue.workflows.overlap.calls import branch_position

pytestmark = pytest.mark.quick


def test_position_differs_between_run_and_is_the_same_in_a_replay():
    app, seen = App("unused"), {}

    @app.workflow
    async def fan_out(flow: AsyncFlow) -> None:
        async def branch(item):
            await flow.step("fetch", lambda item: item, item)
            assert flow._run.is_in_branch
            seen.setdefault(item, []).append(branch_position.get())

        await flow.step("begin", lambda: None)
        assert (flow._run.is_in_branch, branch_position.get()) == (False, None)
        await asyncio.gather(branch("a"), branch("b"))
        await flow.sleep("pause", 1)

    with app.testing():
        fan_out.enqueue().result(timeout_secs=60)
    [first, again], [other, _] = seen["a"], seen["b"]
    assert first == again != other
