"""The setting `request_timeout`, and the waits between the polls of a background reply."""

import asyncio

import anyio
import pytest
from pydantic_ai import Agent, ModelResponse, TextPart
from pydantic_ai.capabilities import ModelFallback, RetryOnModelErrors
from pydantic_ai.exceptions import ModelRequestTimeout
from pydantic_ai.models.fallback import FallbackModel
from pydantic_ai.models.function import FunctionModel

from telha_queue.contrib.pydantic_ai import TelhaDurability
from tests.contrib.pydantic_ai.support import answering
from tests.workflows.harness import Run, finish

SETTINGS = {"request_timeout": 0.2}


class Hanging(FunctionModel):
    """Never ends its reply, and records the timeout that each request has."""

    def __init__(self, **options):
        super().__init__(self.hang, stream_function=self.stream, **options)
        self.timeouts = []

    async def hang(self, messages, info):
        self.timeouts.append(info.model_settings["request_timeout"])
        await asyncio.Event().wait()

    async def stream(self, messages, info):
        yield "half"
        await self.hang(messages, info)


class Background(FunctionModel):
    """Answers at the given poll."""

    def __init__(self, last_poll):
        super().__init__(self.poll)
        self.polls, self.last_poll = 0, last_poll

    def continuation_delay(self, response):
        return 0.0125

    async def poll(self, messages, info):
        self.polls += 1
        if self.polls != self.last_poll:
            return ModelResponse([], state="suspended", provider_response_id="job-1")
        return ModelResponse([TextPart("report")], provider_response_id="job-1")


async def drain(context, events):
    async for _ in events:
        pass


def apologizing(agent):
    async def workflow(flow):
        try:
            answer = (await agent.run("go")).output
        except ModelRequestTimeout as error:
            answer = f"no answer in {error.timeout} s"
        await flow.sleep("pause", 1)
        return answer

    return workflow


@pytest.mark.parametrize("handler", [None, drain], ids=["request", "stream"])
@pytest.mark.parametrize("owner", ["agent", "model"])
def test_timeout_is_retried_then_handled_and_replayed(queue, clock, owner, handler):
    model = Hanging(settings=SETTINGS if owner == "model" else None)
    capabilities = [TelhaDurability(event_stream_handler=handler)]
    agent = Agent(model, name="a", model_settings=SETTINGS if owner == "agent" else None, capabilities=capabilities)
    assert finish(Run(queue, apologizing(agent)), clock).result == b'"no answer in 0.2 s"'
    assert model.timeouts == [0.2] * 3


@pytest.mark.parametrize(("how", "requests"), [("capability", 3), ("model", 1)])
def test_fallback_has_a_timeout_of_its_own(queue, how, requests):
    slow, fast = Hanging(), Background(last_poll=2)
    model, capabilities = (FallbackModel(slow, fast), []) if how == "model" else (slow, [ModelFallback(fast)])
    capabilities.append(TelhaDurability(models={"fast": fast}))
    agent = Agent(model, name="a", model_settings={"request_timeout": 0.5}, capabilities=capabilities)
    assert (Run(queue, answering(agent)).result(), len(slow.timeouts)) == ("report", requests)


def test_librarys_own_retries_share_the_timeout(queue, clock):
    capabilities = [TelhaDurability(), RetryOnModelErrors()]
    agent = Agent(model := Hanging(), name="a", model_settings=SETTINGS, capabilities=capabilities)
    assert finish(Run(queue, apologizing(agent), max_attempts=1), clock).result.startswith(b'"no answer')
    assert model.timeouts == [0.2]


def test_timeout_covers_all_polls(queue, clock):
    agent = Agent(Background(last_poll=None), name="a", model_settings=SETTINGS, capabilities=[TelhaDurability()])
    assert finish(Run(queue, apologizing(agent), max_attempts=1), clock).result == b'"no answer in 0.2 s"'


def test_replay_does_not_wait_between_stored_polls(queue, clock, monkeypatch):
    waits, sleep = [], anyio.sleep  # sleep: only for no time
    monkeypatch.setattr(anyio, "sleep", lambda secs: waits.append(secs) or sleep(0))
    agent = Agent(model := Background(last_poll=300), name="a", capabilities=[TelhaDurability()])
    assert finish(Run(queue, apologizing(agent)), clock).result == b'"report"'
    assert (model.polls, waits.count(0.0125)) == (300, 299)
