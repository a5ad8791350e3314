"""Real agents with a scripted model, for the browser tests and the screenshots. Importing this takes seconds."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from pydantic import BaseModel
from pydantic_ai import Agent, DeferredToolResults, ModelResponse, ModelRetry, RequestUsage, TextPart, ToolCallPart
from pydantic_ai.capabilities import HandleDeferredToolCalls
from pydantic_ai.models.function import FunctionModel

from telha_queue import App, AsyncFlow, JobRecord, Queue
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.testing import ManualClock, run_due
from telha_queue.worker import Worker
from telha_queue.workflows import current_flow
from tests.polling import wait_until
from tests.sample_workflow import ACME

QUESTION = "My kettle (order 7041) arrived with a cracked lid. Can I get my money back?"
LOOK_UP = [
    TextPart("I am sorry about the kettle. Let me check your order and our return policy."),
    ToolCallPart("find_order", {"order": 7041}),
    ToolCallPart("read_policy", '{"topic": "damaged goods"}'),
]
ANSWER = TextPart("You are entitled to a full refund of €49.90.\n\nI have sent a return label to your email address.")


class Approval(BaseModel):
    approved: bool
    note: str = ""


class Support:
    """Each method runs one agent up to the state that it is named after, and returns its job."""

    def __init__(self, queue: Queue, clock: ManualClock) -> None:
        self.queue, self.clock = queue, clock
        self.labels_are_down = False
        self._turns: list[list[TextPart | ToolCallPart]] = []
        self._carrier_was_asked, self._carrier_has_answered = threading.Event(), threading.Event()
        agent = Agent(
            FunctionModel(self._respond, model_name="scripted"),
            name="support",
            tools=[self.find_order, self.read_policy, self.send_label, self.track_parcel],
            capabilities=[HandleDeferredToolCalls(handler=self._approve), TelhaDurability(store_prompts=True)],
        )
        agent.tool_plain(requires_approval=True)(self.refund)
        self._app = App("unused")

        @self._app.workflow(kind="answer")
        async def answer(flow: AsyncFlow, question: str) -> str:
            return (await agent.run(question)).output

        self._answer = answer

    def finished(self) -> JobRecord:
        return self._run(self._enqueue([_label("7041-A")], [ANSWER]))

    def waiting(self) -> JobRecord:
        text = TextPart("The policy covers this, so I will refund the order.")
        return self._run(self._enqueue([text, ToolCallPart("refund", {"order": 7041, "euros": 49.9})], [ANSWER]))

    def dead(self) -> JobRecord:
        self.labels_are_down = True
        again = TextPart("That did not work. I will try once more.")
        return self._run(self._enqueue([_label("7041-A")], [again, _label("7041-A")], [ANSWER]))

    @contextmanager
    def hung(self) -> Iterator[JobRecord]:
        """The agent's tool has just begun, and returns when the block ends. Only a real worker records such steps."""
        job = self._enqueue([ToolCallPart("track_parcel", {"parcel": "7041-A"})], [ANSWER])
        worker = Worker(self.queue, tasks=self._app.tasks)
        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(worker.run)
            try:
                wait_until(self._carrier_was_asked.is_set)
                yield job
            finally:
                self._carrier_has_answered.set()
                wait_until(lambda: self.queue.get(ACME, job.job_id).ended_at)
                worker.stop()
            running.result()

    def resume(self) -> None:
        with ThreadPoolExecutor(1) as pool:  # Playwright's event loop is running in the calling thread
            pool.submit(run_due, self.queue, self._app.tasks).result()

    async def find_order(self, order: int) -> dict:
        self.clock.advance(0.2)
        return {"order": order, "item": "Kettle, 1.7 l", "euros": 49.9, "parcel": "7041-A", "days_ago": 3}

    async def read_policy(self, topic: str) -> str:
        self.clock.advance(0.4)
        return "Goods that arrive damaged are refunded in full within 30 days."

    async def send_label(self, parcel: str) -> str:
        self.clock.advance(0.8)
        if self.labels_are_down:
            raise ModelRetry(f"The carrier has no record of parcel {parcel}.")
        return "The label was sent."

    async def track_parcel(self, parcel: str) -> str:
        self._carrier_was_asked.set()
        await asyncio.to_thread(self._carrier_has_answered.wait)
        return "delivered"

    async def refund(self, order: int, euros: float) -> str:
        return "refunded"

    async def _approve(self, context, requests) -> DeferredToolResults:
        answer = await current_flow().wait("approve refund", Approval, timeout_secs=86_400)
        return DeferredToolResults(approvals={call.tool_call_id: answer.approved for call in requests.approvals})

    async def _respond(self, messages, info) -> ModelResponse:
        turn = sum(isinstance(each, ModelResponse) for each in messages)
        self.clock.advance(1.4 + turn / 2)
        usage = RequestUsage(input_tokens=412 + 187 * turn, output_tokens=58 - 9 * turn)
        return ModelResponse(self._turns[turn], usage=usage)

    def _enqueue(self, *later_turns: list[TextPart | ToolCallPart]) -> JobRecord:
        self._turns = [LOOK_UP, *later_turns]
        return self.queue.enqueue(ACME, **self._answer.spec(QUESTION)._asdict())

    def _run(self, job: JobRecord) -> JobRecord:
        self.resume()
        return self.queue.get(ACME, job.job_id)


def _label(parcel: str) -> ToolCallPart:
    return ToolCallPart("send_label", {"parcel": parcel})
