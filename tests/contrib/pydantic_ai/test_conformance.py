"""pydantic-ai's own suite for durable execution engines."""

import asyncio

import pytest
from pydantic_ai.durable_exec.conformance import DurableEngineSuite, EngineRun

from telha_queue import App, AsyncFlow
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.errors import JobFailed
from telha_queue.worker import Permanent


class Engine:
    """Its workflow dies after the agent's run, so that a retry replays it."""

    name = "telha-queue"
    durability = TelhaDurability

    def __init__(self):
        self.app = App("unused")

        @self.app.workflow
        async def run(flow: AsyncFlow, prompt: str) -> None:
            try:
                self._output = (await self._agent.run(prompt)).output
            except Exception as error:  # noqa: BLE001
                self._output = error
            raise Permanent("the end of the run")

        self._workflow = run

    async def run(self, agent, prompt):
        self._agent, self._handle = agent, self._workflow.enqueue(prompt)
        return await asyncio.to_thread(self._finish)

    async def recover(self, run, *, after=None):
        self._handle.retry(**{} if after is None else {"from_step": after + 1})
        return await asyncio.to_thread(self._finish)

    def _finish(self):
        with pytest.raises(JobFailed, match="the end of the run"):
            self._handle.result(3600)
        steps = self._handle.steps()
        units = [step.name.partition(": ")[2] for step in steps if step.error is None]
        failed = [step.name.partition(": ")[2] for step in steps if step.error is not None]
        return EngineRun(str(self._handle.job_id), self._output, units, failed=failed)


class TestTelhaDurability(DurableEngineSuite):
    @pytest.fixture
    def anyio_backend(self):
        return "asyncio"

    @pytest.fixture
    def engine(self):
        engine = Engine()
        with engine.app.testing():
            yield engine
