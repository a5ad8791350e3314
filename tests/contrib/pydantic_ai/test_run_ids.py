"""A resumed run keeps its ids, and never gets those of another run."""

import asyncio
from collections import defaultdict
from uuid import UUID

import pytest
from pydantic_ai import ModelMessagesTypeAdapter

from telha_queue import App, AsyncFlow
from telha_queue.errors import JobFailed
from telha_queue.worker import Permanent
from tests.contrib.pydantic_ai.support import Script
from tests.workflows.harness import Calls, Run, pass_turns


def ids_by_prompt(queue, function):
    """Run `function(flow, ask, is_replay)` twice, and return the ids that each prompt has had."""
    agent, ids, passes = Script().agent(), defaultdict(set), []

    async def ask(prompt, **options):
        result = await agent.run(prompt, **options)
        ids[prompt].add((result.run_id, result.conversation_id))

    async def workflow(flow):
        passes.append(None)
        await function(flow, ask, len(passes) > 1)
        await flow.wait("resume")

    run = Run(queue, workflow)
    run.run()
    run.signal("resume")
    run.result()
    everything = [each for pairs in ids.values() for pair in pairs for each in pair]
    assert (len(passes), len(everything)) == (2, len({*everything}))  # no two prompts have shared an id
    return ids


async def in_turn(flow, ask, is_replay):
    await ask("a")
    await flow.step("between", int)
    await ask("b")


async def gathered(flow, ask, is_replay):
    await asyncio.gather(ask("a"), ask("b"))
    await asyncio.gather(ask("c"), ask("d"))
    await ask("e")
    await flow.step("between", int)
    await asyncio.gather(asyncio.wait_for(ask("f"), 60), asyncio.wait_for(ask("g"), 60))


async def in_a_group(flow, ask, is_replay):
    async with asyncio.TaskGroup() as group:
        for prompt in "abc":
            group.create_task(ask(prompt))


async def in_the_background(flow, ask, is_replay):
    task = asyncio.create_task(ask("a"))
    await ask("b")
    await task


async def beside_a_step(flow, ask, is_replay):
    task = asyncio.create_task(flow.step("audit", pass_turns, 2))
    await pass_turns(1)  # only a replay has passed that step by now
    await ask("a")
    await task


@pytest.mark.parametrize("shape", [in_turn, gathered, in_a_group, in_the_background, beside_a_step])
def test_ids_are_the_same_in_a_replay_and_differ_between_jobs(queue, shape):
    first, second = ids_by_prompt(queue, shape), ids_by_prompt(queue, shape)
    for prompt, [pair] in first.items():
        assert [str(UUID(each)) for each in pair] == [*pair]
        assert second[prompt].isdisjoint([pair])


async def reordered(flow, ask, is_replay):
    async def branch(index):
        await pass_turns(3 - index if is_replay else 1 + index)
        await ask(str(index))

    await asyncio.gather(*map(branch, range(3)))


async def after_steps(flow, ask, is_replay):
    async def branch(index):
        await flow.step("prepare", pass_turns, 50 * (2 - index))
        await ask(str(index))

    await asyncio.gather(*map(branch, range(3)), ask("at once"))


async def behind_a_shared_semaphore(flow, ask, is_replay):
    semaphore = asyncio.Semaphore(1 if is_replay else 3)  # other workflows hold some of it

    async def limited(prompt):
        async with semaphore:
            await ask(prompt)

    await asyncio.gather(*map(limited, "abcd"))
    await asyncio.gather(*map(limited, "efgh"))


async def around_a_step(flow, ask, is_replay):
    task = asyncio.create_task(ask("a"))
    await flow.step("between", int)
    await asyncio.gather(ask("b"), ask("c"))
    await ask("d")
    await task


async def in_nested_gathers(flow, ask, is_replay):
    async def branch(index):
        await pass_turns(2 - index if is_replay else 1 + index)
        await asyncio.gather(ask(f"{index}a"), ask(f"{index}b"))

    await asyncio.gather(*map(branch, range(2)))


@pytest.mark.parametrize("shape", [reordered, after_steps, behind_a_shared_semaphore, around_a_step, in_nested_gathers])
def test_runs_that_start_in_another_order_do_not_exchange_ids(queue, shape):
    assert len(ids_by_prompt(queue, shape)) > 2


def test_run_with_its_own_id_keeps_its_conversation(queue):
    async def late(flow, ask, is_replay):
        await reordered(flow, lambda prompt: ask(prompt, run_id=f"order {prompt}"), is_replay)

    assert [len(each) for each in ids_by_prompt(queue, late).values()] == [1, 1, 1]


def test_each_restart_has_new_ids_although_the_clock_stands_still():
    app, agent, ids = App("unused"), Script().agent(), []

    @app.workflow
    async def chat(flow: AsyncFlow) -> None:
        ids.append((await agent.run("go")).run_id)
        if len(ids) < 4:
            await flow.restart(chat.spec())

    with app.testing():
        chat.enqueue().result(0)
    assert len({*ids}) == 4


@pytest.mark.parametrize(("from_step", "id_count"), [(None, 1), ("save", 1), ("load", 2)])
@pytest.mark.parametrize("call", [lambda run: run, asyncio.create_task], ids=["directly", "in a task"])
def test_only_a_retry_that_repeats_an_earlier_step_gives_a_run_a_new_id(from_step, id_count, call):
    app, agent, ids, saved = App("unused"), Script().agent(), set(), ["[]"]
    send = Calls(send=[ConnectionError(), Permanent()])

    @app.workflow(backoff_base_secs=0)
    async def chat(flow: AsyncFlow) -> None:
        await flow.sleep("begin", 1)
        history = ModelMessagesTypeAdapter.validate_json(await flow.step("load", lambda: saved[-1]))
        result = await call(agent.run("go", message_history=history))
        ids.add(result.run_id)
        await flow.step("save", lambda: saved.append(result.all_messages_json().decode()))
        await flow.step("send", send, "send")

    with app.testing():
        with pytest.raises(JobFailed):
            (run := chat.enqueue()).result(60)
        run.retry(from_step=from_step)
        run.result(60)
    assert len(ids) == id_count


def test_history_that_a_run_has_saved_outside_a_step_names_the_remedy(queue):
    agent, saved = Script().agent(), [b"[]"]

    async def workflow(flow):
        result = await agent.run("go", message_history=ModelMessagesTypeAdapter.validate_json(saved[-1]))
        saved.append(result.all_messages_json())
        await flow.wait("resume")

    (run := Run(queue, workflow)).run()
    run.signal("resume")
    assert "load a history that changes in a step" in run.run().last_error
