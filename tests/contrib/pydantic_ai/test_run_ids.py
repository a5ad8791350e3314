"""A resumed run keeps its ids, and never gets those of another run."""

import asyncio
from collections import defaultdict
from contextlib import nullcontext
from itertools import count
from random import Random
from uuid import UUID

import pytest
from pydantic_ai import FunctionToolset, ModelMessagesTypeAdapter, RunContext

from telha_queue import App, AsyncFlow, JobState, QueueConfig
from telha_queue.errors import JobFailed
from telha_queue.testing import memory_queue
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


STARTED_AT_ONCE = [in_turn, gathered, in_a_group, in_the_background, beside_a_step]
STARTED_LATER = [reordered, after_steps, behind_a_shared_semaphore, around_a_step, in_nested_gathers]


@pytest.mark.parametrize("shape", STARTED_AT_ONCE + STARTED_LATER)
def test_ids_are_the_same_in_a_replay_and_differ_between_jobs(queue, shape):
    first, second = ids_by_prompt(queue, shape), ids_by_prompt(queue, shape)
    for prompt, [pair] in first.items():
        assert [str(UUID(each)) for each in pair] == [*pair]
        assert second[prompt].isdisjoint([pair])


def random_program(rng, names, depth=3):
    """Return a tree of steps and runs. An inner node awaits them in turn, together, under a limit or in a pool."""
    if depth < 3 and (not depth or rng.random() < 0.4):
        return rng.choice(["run", "run", "step"]), next(names), rng.randrange(30)
    kind = rng.choice(["gather", "limit", "pool"] + ["in turn"] * 3 * (depth < 3))
    return kind, next(names), [random_program(rng, names, depth - 1) for _ in range(rng.randint(2, 3))]


@pytest.mark.parametrize("seed", range(12))
def test_random_program_keeps_its_ids_through_failures_and_replays(clock, seed):
    rng, ids = Random(seed), defaultdict(set)
    program = random_program(rng, map(str, count()))
    failures = [Permanent(), Permanent(), ConnectionError()]

    async def work(turns):
        await pass_turns(turns)
        if failures and rng.random() < 0.3:
            raise failures.pop(rng.randrange(len(failures)))

    async def charge(context: RunContext[int]) -> None:
        ids[context.prompt].add((context.run_id, context.conversation_id))
        await work(context.deps)

    async def execute(flow, node, semaphore=None):
        kind, name, content = node
        async with semaphore or nullcontext():
            if kind == "run":
                result = await agent.run(name, deps=content)
                ids[name].add((result.run_id, result.conversation_id))
            elif kind == "step":
                await flow.step(name, work, content)
            elif kind == "in turn":
                for child in content:
                    await execute(flow, child)
            else:
                limit, left = asyncio.Semaphore(2) if kind == "limit" else None, iter(content)
                if kind == "pool":
                    tasks = [asyncio.create_task(execute(flow, ("in turn", name, left))) for _ in range(2)]
                else:
                    tasks = [asyncio.create_task(execute(flow, child, limit)) for child in content]
                await asyncio.wait(tasks)  # the others go on after a failure, which leaves a gap in the stored order
                await asyncio.gather(*tasks)

    async def workflow(flow):
        await execute(flow, program)
        await flow.wait("resume")

    agent = Script("charge").agent(charge, deps_type=int)
    with memory_queue(QueueConfig(backoff_base_secs=0), clock) as queue:
        run = Run(queue, workflow)
        while (record := run.run()).state is JobState.DEAD:
            assert "Permanent" in record.last_error
            run.retry()
        run.signal("resume")
        run.result()
    assert {len(each) for each in ids.values()} == {1}
    assert len({each for [pair] in ids.values() for each in pair}) == 2 * len(ids)


@pytest.mark.parametrize("is_late", [False, True], ids=["own tool", "tool of the run"])
def test_tool_keeps_its_ids_after_a_deploy_has_renamed_its_task(queue, is_late):
    seen, send = [], Calls(charge=[Permanent()])

    async def charge(context: RunContext) -> None:
        seen.append((context.run_id, context.conversation_id))
        send("charge")

    async def before():
        await agent.run("go", toolsets=[FunctionToolset([charge])] if is_late else [])

    async def after():
        await before()

    async def workflow(_flow):
        await asyncio.create_task(after() if seen else before())

    agent = Script("charge").agent(*([] if is_late else [charge]))
    (run := Run(queue, workflow)).run()
    run.retry()
    run.result()
    assert seen == [seen[0]] * 2


@pytest.mark.parametrize(("before", "after"), [("ab", "ba"), ("ab", "b"), ("a", "xa")])
@pytest.mark.parametrize("limit", [1, 2])
def test_run_that_would_receive_the_id_of_another_stops_the_workflow(queue, before, after, limit):
    agent = (script := Script()).agent()

    def asking(prompts, *, has_own_ids=False):
        async def workflow(flow):
            async def ask(prompt):
                async with semaphore:
                    await agent.run(prompt, run_id=prompt if has_own_ids else None)

            semaphore = asyncio.Semaphore(limit)
            await asyncio.gather(*map(ask, prompts))
            await flow.wait("resume")

        return workflow

    (run := Run(queue, asking(before))).run()
    run.function = asking(after)
    run.signal("resume")
    assert run.run().last_error.startswith("StepMismatch")
    assert script.requests == len(before)
    if after == "ba":
        assert "pass your own run_id" in run.record.last_error
        run.function = asking(after, has_own_ids=True)
        run.retry()
        run.result()


@pytest.mark.parametrize("stored", [1, 2])
def test_id_that_a_deploy_has_replaced_does_not_pass_to_the_next_run(queue, stored):
    agent, ids, own_ids = Script().agent(), defaultdict(set), {}

    async def workflow(flow):
        for index, prompt in enumerate("abc"):
            if index == stored:
                await flow.wait("resume")
            ids[prompt].add((await agent.run(prompt, run_id=own_ids.get(prompt))).run_id)

    (run := Run(queue, workflow)).run()
    own_ids["a"] = "own"
    run.signal("resume")
    run.result()
    assert [len(each) for each in ids.values()] == [2, 1, 1]
    assert len(set().union(*ids.values())) == 4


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
