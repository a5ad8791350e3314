"""An event loop sends a lone `enqueue_async` itself, never blocks on it, and stores its job exactly once."""

import asyncio
import os
import signal
import socket

import pytest

from telha_queue import App
from telha_queue.errors import BacklogFull
from telha_queue.facade import combining
from telha_queue.shared import pool
from tests.conftest import FAST_CONFIG
from tests.owners import end_owners, owner_pids, wait_exit
from tests.polling import TIMEOUT_SECS, run_ready_tasks, wait_until
from tests.processes import is_stopped


class Producer:
    def __init__(self, path):
        self.app = App(path, config=FAST_CONFIG)
        self.task = self.app.task("echo")(lambda text: text)
        for _ in range(3):
            asyncio.run(self.task.enqueue_async("warm-up"))
        [self.owner] = owner_pids(path)
        self.handed_over = []

    async def begin(self, text):
        """Start a call that the owner cannot answer before `resume`."""
        os.kill(self.owner, signal.SIGSTOP)
        wait_until(lambda: is_stopped(self.owner))
        call = asyncio.create_task(self.task.enqueue_async(text))
        await run_ready_tasks()
        write = self.app._source.access().combiner._latest.begun
        while write.is_worth_polling:
            await run_ready_tasks()
        return call

    def resume(self):
        os.kill(self.owner, signal.SIGCONT)

    def texts(self):
        return [self.task.task.codec.decode(job.payload)["text"] for job in self.app.queue.list()[3:]]


@pytest.fixture
def producer(tmpfs_path, monkeypatch):
    monkeypatch.setattr(combining, "_OVERDUE_SECS", 3600)
    monkeypatch.setattr(pool, "CLOCK_SYNC_US", 3600 * 10**6)
    producer, store = Producer(tmpfs_path / "jobs"), combining._Writer._store

    def record(self, batch):
        producer.handed_over += [each.begun is not None for each in batch]
        return store(self, batch)

    monkeypatch.setattr(combining._Writer, "_store", record)
    yield producer
    producer.app.close()
    end_owners(tmpfs_path)


def run(coroutine):
    return asyncio.run(asyncio.wait_for(coroutine, TIMEOUT_SECS), debug=True)


def test_lone_calls_use_no_thread(producer):
    handles = [run(producer.task.enqueue_async(text)) for text in "ab"]
    assert (producer.texts(), producer.handed_over) == (["a", "b"], [])
    assert [each.job_id for each in handles] == [job.job_id for job in producer.app.queue.list()[3:]]


def test_the_loop_runs_until_a_late_result_arrives(producer):
    async def main():
        call = await producer.begin("a")
        await asyncio.to_thread(producer.resume)
        await call

    run(main())
    assert (producer.texts(), producer.handed_over) == (["a"], [])


def test_a_new_scope_gets_its_name(producer):
    run(producer.task.options(scope="new").enqueue_async("a"))
    producer.app.close()
    assert "new" in {job.scope.name for job in producer.app.queue.list()}


@pytest.mark.quick
def test_an_error_reaches_the_caller(producer):
    producer.app.queue.set_limit("few", waiting=3)
    with pytest.raises(BacklogFull):
        run(producer.task.enqueue_async("a"))
    assert (producer.texts(), producer.handed_over) == ([], [True])


def test_later_calls_do_not_overtake(producer):
    async def main():
        calls = [await producer.begin("a"), *(asyncio.create_task(producer.task.enqueue_async(each)) for each in "bc")]
        await run_ready_tasks()
        producer.resume()
        await asyncio.gather(*calls)

    run(main())
    assert (producer.texts(), producer.handed_over) == (["a", "b", "c"], [True, False, False])


@pytest.mark.parametrize("cause", ["slow owner", "full socket", "no add_reader"])
def test_the_thread_waits_when_the_loop_cannot(producer, monkeypatch, cause):
    async def main():
        if cause == "slow owner":
            monkeypatch.setattr(combining, "_OVERDUE_SECS", 0.001)
        elif cause == "full socket":
            producer.app.queue._engine._pool._idle[-1].channel.sock.setsockopt(
                socket.SOL_SOCKET, socket.SO_SNDBUF, 2048
            )
        else:
            monkeypatch.setattr(type(asyncio.get_running_loop()), "add_reader", asyncio.AbstractEventLoop.add_reader)
        call = await producer.begin("a" * 30_000)
        await asyncio.to_thread(wait_until, lambda: producer.handed_over or call.done())
        producer.resume()
        await call

    run(main())
    assert (producer.texts(), producer.handed_over) == (["a" * 30_000], [True])


@pytest.mark.parametrize("was_stored", [False, True])
def test_a_killed_owner_causes_no_loss_or_duplicate(producer, was_stored):
    async def main():
        sock = producer.app.queue._engine._pool._idle[-1].channel.sock
        call = await producer.begin("a")
        if was_stored:
            producer.resume()
            sock.settimeout(TIMEOUT_SECS)
            assert sock.recv(65536)  # loses the reply
        wait_exit(producer.owner, signal.SIGKILL)
        return await call

    assert run(main()).record().payload == b'{"text":"a"}'
    assert producer.texts() == ["a"]


@pytest.mark.parametrize("ending", ["cancel", "close"])
def test_a_write_is_finished_without_its_caller(producer, ending):
    async def main():
        call = await producer.begin("a")
        if ending == "cancel":
            call.cancel()
            await asyncio.wait([call])
        producer.resume()
        producer.app.close()
        assert (producer.texts(), producer.handed_over) == (["a"], [True])
        assert call.cancelled() or (await call).record()

    run(main())
