"""Scripted agents, and the workflows that run them."""

import itertools

from pydantic_ai import Agent, ModelResponse, TextPart, ToolCallPart
from pydantic_ai.models.function import FunctionModel

from telha_queue.contrib.pydantic_ai import TelhaDurability


class Script:
    """A model that calls the named tools in each turn, and then answers with their results.

    It reuses its call ids in every turn, and numbers its requests, so that no two answers are equal.
    """

    def __init__(self, *turns, errors=()):
        self.turns, self.errors, self.requests = turns, [*errors], 0

    async def respond(self, messages, info):
        self.requests += 1
        if self.errors:
            raise self.errors.pop(0)
        turn = sum(isinstance(each, ModelResponse) for each in messages)
        if turn < len(self.turns):
            calls = enumerate(self.turns[turn].split())
            return ModelResponse([ToolCallPart(name, {}, tool_call_id=f"call_{index}") for index, name in calls])
        parts = itertools.chain.from_iterable(each.parts for each in messages if not isinstance(each, ModelResponse))
        return ModelResponse([TextPart(f"{' '.join(str(part.content) for part in parts)} #{self.requests}")])

    def agent(self, *tools, name="support", capabilities=(), **options):
        capabilities = [*capabilities, TelhaDurability()]
        return Agent(FunctionModel(self.respond), name=name, tools=tools, capabilities=capabilities, **options)


class Counted:
    """A tool that returns its name and the number of its call, after raising the errors that are queued for it."""

    def __init__(self, name, *errors):
        self.calls, self.errors = 0, [*errors]

        async def tool() -> str:
            self.calls += 1
            if self.errors:
                raise self.errors.pop(0)
            return f"{name}{self.calls}"

        tool.__name__, self.tool = name, tool


def answering(agent, prompt="go", **options):
    async def workflow(flow):
        return (await agent.run(prompt, **options)).output

    return workflow
