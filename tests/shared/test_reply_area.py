"""The shared memory through which an owner passes payloads, and the socket as its fallback."""

import array
import ctypes
import json
import mmap
import os
import resource
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from random import Random

import pytest

from telha_queue import App, JobSpec, Queue, QueueConfig, connect
from telha_queue.errors import InvalidArgument
from telha_queue.server import Server, ServerSettings
from telha_queue.shared.owner import take_over
from telha_queue.shared.payloads import Preloader
from telha_queue.shared.protocol import Channel, decode, encode
from tests.polling import wait_until
from tests.shared.test_payloads import refill
from tests.torture.server.shared_frames import SCOPE, dial, frame, serving

pytestmark = pytest.mark.linux
AREA_BYTES = 1 << 20
CONFIG = QueueConfig(durability="os", max_payload_bytes=2 * AREA_BYTES)
MAX_AREAS = 128
LARGE = 100_000
OWNER, CLIENT = "rw-s", "r--s"


def areas(permissions):
    """Count this process's mappings of one end. The tests run both."""
    lines = Path("/proc/self/maps").read_text().splitlines()
    return sum("memfd:telha-replies" in line and line.split()[1] == permissions for line in lines)


@pytest.fixture
def path(tmpfs_path):
    return tmpfs_path / "queue"


@pytest.fixture
def owner(path):
    with take_over(path, CONFIG) as queue:
        yield queue


@pytest.fixture
def served(owner, path):
    with serving(owner, path, role="server"):
        yield owner


@pytest.fixture
def client(served, path):
    with Queue.open(path, shared=True) as queue:
        yield queue


@pytest.fixture
def mapped():
    """Return how many more areas the owner and the clients have than at the start. Earlier tests may leave some."""
    before = areas(OWNER), areas(CLIENT)
    return lambda: (areas(OWNER) - before[0], areas(CLIENT) - before[1])


def stored(queue, *sizes):
    payloads = [os.urandom(size) for size in sizes]
    return [job.job_id.bytes for job in queue.enqueue_many(SCOPE, [JobSpec("kind", p) for p in payloads])], payloads


def assert_preloaded(client, sizes):
    leases, payloads = refill(client, sizes)
    assert loaded_payloads(client, leases) == payloads


def loaded_payloads(client, leases):
    """Read payloads, and fail if one has yet to be loaded."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(type(client._engine), "load_payload", None)
        return [lease.payload for lease in leases]


def take_descriptor(channel, job_ids):
    """Call `map_payloads` as a client that keeps the area's descriptor."""
    channel.sock.sendall(frame(encode(("map_payloads", (job_ids,), None))))
    _, (descriptor,), *_ = socket.recv_fds(channel.sock, 4096, 1)
    return descriptor


@pytest.mark.parametrize(
    "sizes",
    [[LARGE, 5000], [AREA_BYTES], [AREA_BYTES + 1], [AREA_BYTES - 5000, 5001, 5000], [300_000] * 9],
    ids=["small", "exact", "oversized", "last-does-not-fit", "several-replies"],
)
def test_payloads_arrive_and_outlive_the_next_reply(client, mapped, sizes):
    leases, payloads = refill(client, sizes)
    assert_preloaded(client, [LARGE + 1])
    assert loaded_payloads(client, leases) == payloads
    assert mapped() == (1, 1)


@pytest.mark.quick
def test_small_replies_need_no_area(client, mapped):
    assert_preloaded(client, [5000, 6000])
    assert mapped() == (0, 0)


@pytest.mark.quick
def test_area_keeps_no_descriptor_and_ends_with_its_connection(client, mapped):
    descriptors = len(os.listdir("/proc/self/fd"))
    assert_preloaded(client, [LARGE])
    wait_until(lambda: len(os.listdir("/proc/self/fd")) == descriptors)
    client.close()
    wait_until(lambda: mapped() == (0, 0))


@pytest.mark.quick
def test_client_can_neither_change_its_area_nor_see_other_payloads(served, path):
    job_ids, payloads = stored(served, LARGE, 2 * LARGE)
    with (
        closing(dial(path)) as channel,
        closing(dial(path)) as other,
        open(take_descriptor(channel, job_ids[:1]), "r+b", buffering=0) as area,
    ):
        assert other.call("map_payloads", (job_ids[1:],)) == payloads[1:]
        assert area.read() == payloads[0].ljust(AREA_BYTES, b"\0")
        for change in (
            lambda: area.truncate(0),
            lambda: area.truncate(2 * AREA_BYTES),
            lambda: os.pwrite(area.fileno(), b"x", 0),
            lambda: mmap.mmap(area.fileno(), 0),
        ):
            with pytest.raises(PermissionError):
                change()


def test_owner_has_a_limited_number_of_areas(served, path):
    job_ids, payloads = stored(served, LARGE)
    with ExitStack() as stack:
        channels = [stack.enter_context(closing(dial(path))) for _ in range(MAX_AREAS + 2)]
        assert all(channel.call("map_payloads", (job_ids,)) == payloads for channel in channels)
        assert areas(OWNER) == MAX_AREAS
        channels[0].close()
        wait_until(lambda: areas(OWNER) < MAX_AREAS)
        assert channels[-1].call("map_payloads", (job_ids,)) == payloads
        assert areas(OWNER) == MAX_AREAS


def test_owner_that_cannot_create_an_area_uses_the_socket(served, path, mapped):
    job_ids, payloads = stored(served, LARGE)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    with closing(dial(path)) as channel:
        resource.setrlimit(resource.RLIMIT_FSIZE, (AREA_BYTES - 1, limits[1]))
        try:
            reply = channel.call("map_payloads", (job_ids,))
        finally:
            resource.setrlimit(resource.RLIMIT_FSIZE, limits)
        assert (reply, mapped()) == (payloads, (0, 0))


def test_client_that_lost_the_descriptor_uses_the_socket_until_the_owner_changes(served, client, path):
    methods = []

    def call(method, args):
        methods.append(method)
        return channel.call(method, args)

    preloader = Preloader(call)
    with closing(dial(path)) as channel:
        job_ids, payloads = stored(served, *[LARGE] * 3)
        os.close(take_descriptor(channel, job_ids))
        jobs = client.lease_many(SCOPE, 3, worker_id="w")
        for job, instance in zip(jobs, (b"first", b"first", b"second"), strict=True):
            preloader.load([job], AREA_BYTES, instance)
    assert loaded_payloads(client, jobs) == payloads
    assert methods == ["map_payloads", "load_payloads", "load_payloads", "map_payloads", "load_payloads"]


def test_invalid_request_is_rejected(served, path):
    with closing(dial(path)) as channel, pytest.raises(InvalidArgument):
        channel.call("map_payloads", ([b"short"],))
    with pytest.raises(ValueError, match="unknown tag"):
        decode(b"m\1\0\0\0")


@pytest.mark.parametrize("size", [1, AREA_BYTES + 1])
def test_client_reads_neither_an_unsealed_file_nor_beyond_the_area(size):
    near, far = socket.socketpair()
    unsealed = ctypes.CDLL(None).memfd_create(b"unsealed", 0)  # `os` lacks it in conda-forge's Python
    with near, far, open(unsealed, "r+b") as file:
        file.truncate(AREA_BYTES)
        rights = socket.SOL_SOCKET, socket.SCM_RIGHTS, array.array("i", [file.fileno()])
        far.sendmsg([frame(b"(\2\0\0\0Tm" + size.to_bytes(4, "little"))], [rights])
        if size <= AREA_BYTES:
            assert Channel(near).receive() is None
        else:
            with pytest.raises(ConnectionError, match="beyond the area"):
                Channel(near).receive()


def test_threads_get_their_own_payloads(served, client):
    def drain(first):
        leases, batch = [], [first]
        while batch := client.finish_many(batch, scope=SCOPE, n=4, worker_id="w")[1]:
            leases += batch
        return leases

    stored(served, *[0] * 4)
    firsts = client.lease_many(SCOPE, 4, worker_id="w")
    expected = dict(zip(*stored(served, *Random(0).choices((5000, 40_000, LARGE), k=80)), strict=True))
    with ThreadPoolExecutor(4) as threads:
        leases = [lease for batch in threads.map(drain, firsts) for lease in batch]
    assert dict(zip((job.job_id.bytes for job in leases), loaded_payloads(client, leases), strict=True)) == expected


@pytest.mark.filterwarnings("ignore:.*multi-threaded.*fork:DeprecationWarning")
def test_forked_child_inherits_no_area_and_gets_its_own(client):
    assert_preloaded(client, [LARGE])
    if (child := os.fork()) == 0:
        code = 1
        try:
            assert (areas(OWNER), areas(CLIENT)) == (0, 0)
            assert_preloaded(client, [2 * LARGE])
            assert_preloaded(client, [3 * LARGE])
            code = int(areas(CLIENT) != 1)
        finally:
            os._exit(code)
    assert os.waitpid(child, 0)[1] == 0
    assert_preloaded(client, [LARGE])


def test_client_of_a_local_server(owner, path, mapped):
    _, payloads = stored(owner, LARGE, 5000)
    with Server(owner, path, ServerSettings(http=None)) as server, connect(server.listeners[0].address) as client:
        assert loaded_payloads(client, client.lease_many(SCOPE, 2, worker_id="w")) == payloads
        assert mapped() == (1, 1)


@pytest.mark.parametrize("is_async", [False, True], ids=["def", "async"])
def test_tasks_receive_their_documents(served, path, mapped, is_async):
    def echo(text: str) -> str:
        return text

    async def echo_async(text: str) -> str:
        return text

    with closing(App(path)) as app:
        task = app.task("echo")(echo_async if is_async else echo)
        texts = [os.urandom(LARGE // 2).hex() for _ in range(12)]
        jobs = app.queue.enqueue_many(app.scope, [task.spec(text) for text in texts])
        app.worker(concurrency=2).run(until_idle=True)
        assert [json.loads(app.queue.get(app.scope, job.job_id).result) for job in jobs] == texts
        assert min(mapped()) >= 1
