"""What an integration can learn about the branch that it runs in."""

import asyncio
from weakref import ref

import pytest

from telha_queue import App, AsyncFlow
from telha_queue.errors import JobFailed
from telha_queue.workflows.overlap.calls import Turns, branch_position, branch_turns


def test_position_differs_between_branches_and_is_the_same_in_a_replay():
    app, seen = App("unused"), {}

    @app.workflow
    async def fan_out(flow: AsyncFlow) -> None:
        async def branch(item):
            await flow.step("fetch", lambda item: item, item)
            assert flow._branches.is_in_branch
            seen.setdefault(item, []).append(branch_position.get())

        await flow.step("begin", lambda: None)
        assert (flow._branches.is_in_branch, branch_position.get()) == (False, None)
        await asyncio.gather(branch("a"), branch("b"))
        await flow.sleep("pause", 1)

    with app.testing():
        fan_out.enqueue().result(timeout_secs=60)
    [first, again], [other, _] = seen["a"], seen["b"]
    assert first == again != other


@pytest.mark.parametrize("increment", [1, 0])
def test_only_a_later_turn_may_repeat_a_call_in_another_task(increment):
    app = App("unused")

    @app.workflow
    async def loop(flow: AsyncFlow) -> list[int]:
        branch_turns.set(turns := Turns(ref(asyncio.current_task())))
        flow._replay.begin_stretch()
        values = []
        for _ in range(3):
            turns.count += increment
            values.append(await asyncio.create_task(flow.wait("number", int)))
        return values

    with app.testing() as queue:
        run = loop.enqueue()
        for number in range(3):
            run.signal("number", number)
            queue.run_due()
        if increment:
            assert run.result(0) == [0, 1, 2]
        else:
            with pytest.raises(JobFailed, match="different asyncio tasks"):
                run.result(0)
