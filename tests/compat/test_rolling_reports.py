"""A worker's shared writes reach an owner or server of the previous release, whose transactions refuse progress."""

import subprocess
import sys
from contextlib import ExitStack, closing

import pytest

from telha_queue import App, AsyncFlow, current_job
from telha_queue.output import last_position
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.timeout(600)

JOBS = 6
HOLDER = """
import sys
from telha_queue import App
from telha_queue.server import Server, ServerSettings
path, listener = sys.argv[1:]
queue = App(path).queue
if listener:
    with Server(queue, path, ServerSettings(grpc=listener, http=None)) as server:
        print(server.listeners[0].address, flush=True)
        sys.stdin.read()
else:
    queue.counts()
    print(path, flush=True)
    sys.stdin.read()
"""


@pytest.mark.parametrize("listener", ["", "127.0.0.1:0", "unix:{}/socket"], ids=["owner", "server", "local server"])
def test_reports_steps_and_blocks_are_stored(tmp_path, listener, caplog):
    command = [sys.executable, "-c", HOLDER, tmp_path / "jobs", listener.format(tmp_path)]
    pipes = dict.fromkeys(("stdin", "stdout"), subprocess.PIPE)
    with ExitStack() as stack:
        stack.callback(end_owners, tmp_path)
        holder = stack.enter_context(subprocess.Popen(command, env=environment(build_release()), text=True, **pipes))
        app = stack.enter_context(closing(App(holder.stdout.readline().strip())))

        @app.task(output=str)
        async def report(number: int) -> None:
            (job := current_job()).progress(number / 10, str(number))
            job.emit("word")

        @app.task
        async def complete(number: int) -> int:
            async with current_job().completing(value=number):
                pass

        @app.workflow
        async def step(flow: AsyncFlow, number: int) -> int:
            return await flow.step("abs", abs, number)

        reports, *others = [[task.enqueue(number) for number in range(JOBS)] for task in (report, complete, step)]
        with app.worker():
            assert [[handle.result(TIMEOUT_SECS) for handle in each] for each in others] == [[*range(JOBS)]] * 2
            assert [handle.result(TIMEOUT_SECS) for handle in reports] == [None] * JOBS
        stored = [(handle.record().progress_text, last_position(app.queue, handle.record())) for handle in reports]
        assert (stored, caplog.messages) == ([(str(number), 1) for number in range(JOBS)], [])
