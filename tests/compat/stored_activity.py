"""Record what an agent's workflows store for operators: `python -m tests.compat.stored_activity`.

Release 0.7.0 wrote `stored/format_1_activity`. Never regenerate it, or change these runs.

Both runs have stored their prompt, a handled error of a tool with its delegate's usage, and the rejections of a call
and of an output. One has then died of its tool's rejection, and has the row `tr`. The other's worker was lost in that
tool, after a durable checkpoint, and has left the row `ta`.

The result of the job `vector` is in an SST file that was written while the compression of results was off. RocksDB
stores the host name in each SST file, so the recording was made with the name `localhost`.
"""

import asyncio
from contextlib import suppress
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from types import SimpleNamespace

from pydantic_ai import Agent, ModelResponse, ModelRetry, RequestUsage, RunContext, TextPart, ToolCallPart
from pydantic_ai.capabilities import Hooks
from pydantic_ai.models.function import FunctionModel

from telha_queue import App, AsyncFlow, current_job
from telha_queue.contrib.pydantic_ai import TelhaDurability
from telha_queue.model.workflow_rows import Rows
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import Released
from telha_queue.worker.monitoring.running_steps import StepWatcher
from telha_queue.workflows.activity import MIN_RUNNING_SECS
from tests.compat.stored_queue import ACME, STORED, write_recording
from tests.polling import wait_until
from tests.rocks.test_result_compression import NOISE, is_compressing

RECORDING = STORED / "format_1_activity"
REPLIES = [
    ToolCallPart("survey", {}, "call_0"),
    TextPart("nonsense"),
    ToolCallPart("count", {"shelf": "top"}, "call_2"),
    ToolCallPart("count", {"shelf": 1}, "call_3"),
]


def declare(app, effects, fault=None):
    """Return the workflow, whose requests and tools append to `effects`. The tool `count` first awaits `fault()`."""

    async def respond(messages, info):
        effects.append("request")
        turn = len(messages) // 2
        part = REPLIES[turn] if turn < len(REPLIES) else TextPart(messages[-1].parts[0].content)
        return ModelResponse([part], usage=RequestUsage(input_tokens=10, output_tokens=1))

    async def write(messages, info):
        return ModelResponse([TextPart("draft")], usage=RequestUsage(input_tokens=700, output_tokens=7))

    async def survey(ctx: RunContext) -> str:
        effects.append("survey")
        await Agent(FunctionModel(write), name="writer").run("write", usage=ctx.usage)
        raise LookupError("no survey")

    async def count(shelf: int) -> str:
        if fault is not None:
            await fault()
        effects.append("count")
        return f"counted from {int(current_job().durable_continuation or 0)}"

    hooks = Hooks()

    @hooks.on.tool_execute_error
    async def handle_error(ctx, *, call, tool_def, args, error):
        if not isinstance(error, LookupError):
            raise error
        return "unknown"

    capabilities = [hooks, TelhaDurability(store_prompts=True)]
    agent = Agent(FunctionModel(respond), name="shop", tools=[survey, count], capabilities=capabilities)

    @agent.output_validator
    def check_output(text: str) -> str:
        if text == "nonsense":
            raise ModelRetry("count first")
        return text

    @app.workflow(retries_before_except=False)
    async def stock(flow: AsyncFlow) -> tuple[str, int]:
        result = await agent.run("Há pão?")
        return result.output, result.usage.input_tokens

    return stock


async def reject():
    raise ModelRetry("the warehouse is offline")


async def hang():
    """Run until the row `ta` is stored. `run_due` has no watcher, and a worker would store its host name."""
    job = current_job()
    job.checkpoint(b"40", durable=True)
    job.queue._clock.advance(secs=MIN_RUNNING_SECS)
    rows, watcher = Rows(job.queue, job.scope, job.job_id), StepWatcher(SimpleNamespace(running=lambda: [job]))
    watcher.start()
    await asyncio.to_thread(wait_until, lambda: rows.get(rows.running_steps))
    watcher.stop()
    raise Released


def run_until_lost(queue, key, fault):
    """Run a workflow without storing its outcome, and return its lease."""
    stock = declare(App("unused"), [], fault)
    queue.enqueue_many(ACME, [stock.spec()._replace(idempotency_key=key)])
    with suppress(WorkerLost):
        run_due(queue, [stock.task], lost_at="handled")
    return queue.get_by_idempotency_key(ACME, key)


def add_uncompressed_result(queue):
    def complete(kind, result):
        queue.enqueue(ACME, kind, idempotency_key=kind)
        return queue.complete(queue.lease_next(ACME, kind, worker_id="worker"), result=result)

    while is_compressing(RECORDING / "queue"):
        queue.purge(ACME, [complete("noise", NOISE[: 16 << 10]).job_id])
    complete("vector", Random(1).randbytes(5000))
    with TemporaryDirectory() as scratch:
        queue.snapshot(Path(scratch) / "snapshot")  # flushes the memtables


def record(queue):
    add_uncompressed_result(queue)
    # The worker's own message would have a traceback, with the paths of this machine.
    queue.fail(run_until_lost(queue, "dead", reject), "ToolRetriesExceeded", retryable=False)
    run_until_lost(queue, "running", hang)


if __name__ == "__main__":
    write_recording(RECORDING, record)
