"""The steps and loops that the workflows of every compared system share. A system passes in its own durable calls."""

import hashlib
from collections.abc import Awaitable, Callable

STEPS, CHILDREN = 10, 48
SLEEP_SECS = 0.005
AGENT_STEPS_PER_SLEEP, CHAT_STEPS_PER_SLEEP = 20, 10
PROMPT = "go"

Message = dict[str, str]


def increment(number: int) -> int:
    return number + 1


def think(text: str) -> str:
    """Return 2 kB of text that depend on the argument, so that a workflow's result proves each of its steps."""
    return hashlib.shake_128(text.encode()).hexdigest(1000)


def reply(messages: list[Message]) -> Message:
    return {"role": "assistant", "content": think(messages[-1]["content"])}


def child_arguments(number: int) -> range:
    return range(number, number + CHILDREN)


def steps(number: int, step: Callable[[int], int]) -> int:
    for _ in range(STEPS):
        number = step(number)
    return number


def agent(turns: int, step: Callable[[str], str], sleep: Callable[[float], object]) -> str:
    text = PROMPT
    for turn in range(1, turns + 1):
        text = step(text)
        if turn % AGENT_STEPS_PER_SLEEP == 0:
            sleep(SLEEP_SECS)
    return text


def chat(turns: int, step: Callable[[list[Message]], Message], sleep: Callable[[float], object]) -> str:
    messages = [{"role": "user", "content": PROMPT}]
    for turn in range(1, turns + 1):
        messages.append(step(messages))
        if turn % CHAT_STEPS_PER_SLEEP == 0:
            sleep(SLEEP_SECS)
    return messages[-1]["content"]


# Async workflows get async steps, because they would run a plain function in a thread.


async def increment_async(number: int) -> int:
    return increment(number)


async def think_async(text: str) -> str:
    return think(text)


async def reply_async(messages: list[Message]) -> Message:
    return reply(messages)


async def steps_async(number: int, step: Callable[[int], Awaitable[int]]) -> int:
    for _ in range(STEPS):
        number = await step(number)
    return number


async def agent_async(
    turns: int, step: Callable[[str], Awaitable[str]], sleep: Callable[[float], Awaitable[object]]
) -> str:
    text = PROMPT
    for turn in range(1, turns + 1):
        text = await step(text)
        if turn % AGENT_STEPS_PER_SLEEP == 0:
            await sleep(SLEEP_SECS)
    return text


async def chat_async(
    turns: int, step: Callable[[list[Message]], Awaitable[Message]], sleep: Callable[[float], Awaitable[object]]
) -> str:
    messages = [{"role": "user", "content": PROMPT}]
    for turn in range(1, turns + 1):
        messages.append(await step(messages))
        if turn % CHAT_STEPS_PER_SLEEP == 0:
            await sleep(SLEEP_SECS)
    return messages[-1]["content"]
