"""Fixtures of the whole suite: engines to run it on, a clock moved by hand, threads that report back."""

from __future__ import annotations

import os
import shutil
import signal
import threading
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, TypeVar

import pytest

from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.testing import ManualClock
from tests.seed import SEED, TOLD

T = TypeVar("T")

PATIENCE_SECS = 20
"""How long a test waits for what should happen at once, before it fails."""
QUICK = QueueConfig(durability="os", memtable_bytes=1024 * 1024)
"""Writes are handed to the operating system only, and little is set aside for them."""
TMPFS = Path("/dev/shm")
TMPFS_BYTES = 2**30


def _open_memory(path: Path, config: QueueConfig) -> Engine:
    from telha_queue.engines.memory import MemoryEngine

    return MemoryEngine(config)


def _open_rocks(path: Path, config: QueueConfig) -> Engine:
    from telha_queue.engines.rocks import RocksEngine

    return RocksEngine.open(path, config)


def _open_served(path: Path, config: QueueConfig) -> Engine:
    from tests.served import open_served

    return open_served(path, config)


def _open_looped(path: Path, config: QueueConfig) -> Engine:
    from tests.looped import open_looped

    return open_looped(path, config)


def _open_tls(path: Path, config: QueueConfig) -> Engine:
    from tests.served import open_served

    return open_served(path, config, is_tls=True)


# Whoever runs the tests in the background may have Ctrl-C ignored, and every process started from here inherits that.
signal.signal(signal.SIGINT, signal.default_int_handler)
# Thousands of programs are started from here, and each would compile the package for itself.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
# Where several processes run the suite, each collects it, and they have to agree on its order: on that of sets, too.
os.environ.setdefault("PYTHONHASHSEED", str(SEED))

ENGINES: dict[str, Callable[[Path, QueueConfig], Engine]] = {
    "memory": _open_memory,
    "rocks": _open_rocks,
    "served": _open_served,
    "tls": _open_tls,
    "async": _open_looped,
}
"""Every engine passes tests/engine/; a new one lands by adding its line here."""
CHOSEN = os.environ.get("TELHA_ENGINES", "memory,rocks,served").split(",")
BRIEFLY = {
    "tls": ("test_batches.py", "test_blocking_lease.py", "test_fencing.py"),
    "async": ("test_blocking_lease.py", "test_chains.py", "test_complete_and_lease.py", "test_data.py"),
}
"""What differs from another engine by its connection alone runs in these files, unless engines are chosen."""

TURNS = {"served": 12, "tls": 12, "async": 24}
"""What takes long is done so many times less on an engine whose calls are slow; `make torture` makes up for it."""


class Engines:
    """Opens engines of one make, each in a place of its own, and closes them after the test."""

    def __init__(self, make: str, root: Path) -> None:
        self._opener = ENGINES[make]
        self.turns = TURNS.get(make, 1)
        self._make = make
        self._root = root
        self._opened: list[tuple[Engine, Path, QueueConfig]] = []

    def open(self, config: QueueConfig | None = None) -> Engine:
        """An empty engine."""
        return self._open(self._root / f"queue{len(self._opened)}", config or QUICK)

    def reopen(self, engine: Engine) -> Engine:
        """Close an engine and open what it left behind. Skips the test if it leaves nothing behind."""
        if not engine.capabilities.durable:
            pytest.skip("nothing survives this engine")
        engine.close()
        path, config = next((path, config) for known, path, config in self._opened if known is engine)
        return self._open(path, config)

    def queue(self, engine: Engine, config: QueueConfig, clock: ManualClock) -> Queue:
        """What users of an engine of this make see."""
        if self._make != "async":
            return Queue(engine, config, clock)
        from tests.looped import LoopedQueue

        return LoopedQueue(engine, config, clock)

    def close(self) -> None:
        """Close them all."""
        for engine, _, _ in self._opened:
            engine.close()

    def _open(self, path: Path, config: QueueConfig) -> Engine:
        engine = self._opener(path, config)
        self._opened.append((engine, path, config))
        return engine


@pytest.fixture
def quick_path(tmp_path: Path) -> Iterator[Path]:
    """A directory in memory, where there is room: opening a store takes a dozen fsyncs, and this suite opens many."""
    has_room = TMPFS.is_dir() and shutil.disk_usage(TMPFS).free > TMPFS_BYTES
    with TemporaryDirectory(prefix="telha-", dir=TMPFS if has_room else tmp_path) as path:
        yield Path(path)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """A test that fails tells the seed: with it, chance falls the same way again."""
    report = yield
    if report.failed:
        report.sections.append(("Seed", TOLD))
    return report


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run a test on every engine that is for it."""
    if "engines" in metafunc.fixturenames:
        brief = [make for make, files in BRIEFLY.items() if metafunc.definition.path.name in files]
        metafunc.parametrize("engines", CHOSEN if "TELHA_ENGINES" in os.environ else CHOSEN + brief, indirect=True)


@pytest.fixture
def engines(request: pytest.FixtureRequest, quick_path: Path) -> Iterator[Engines]:
    """Opens engines of the make under test."""
    engines = Engines(request.param, quick_path)
    yield engines
    engines.close()


@pytest.fixture
def engine(engines: Engines) -> Engine:
    """The engine under test, as the seam knows it."""
    return engines.open()


@pytest.fixture
def clock() -> ManualClock:
    """The clock of `queue` and `make_queue`."""
    return ManualClock()


@pytest.fixture
def queue(engines: Engines, engine: Engine, clock: ManualClock) -> Queue:
    """An empty queue with default settings on the engine under test."""
    return engines.queue(engine, QUICK, clock)


@pytest.fixture
def make_queue(engines: Engines, clock: ManualClock) -> Callable[..., Queue]:
    """Builds an empty queue with other settings: make_queue(max_attempts=1)."""

    def build(**settings: Any) -> Queue:
        config = QUICK.replace(**settings)
        return engines.queue(engines.open(config), config, clock)

    return build


@pytest.fixture
def reopen(engines: Engines, clock: ManualClock) -> Callable[[Queue], Queue]:
    """Closes a queue and opens what it left behind; skips the test on an engine that is not durable."""
    return lambda queue: engines.queue(engines.reopen(queue._engine), queue.config, clock)


@pytest.fixture
def rows() -> Callable[[Queue], list[tuple[bytes, bytes, bytes]]]:
    """Reads everything that a queue holds: key, value and payload of every job, in key order; archived ones then."""

    def read(queue: Queue) -> list[tuple[bytes, bytes, bytes]]:
        found: list[JobRecord] = []
        for archived in (False, True):
            after: JobRecord | None = None
            while page := queue.list(limit=1000, after=after, archived=archived):
                found += page
                after = page[-1]
        return [(job.key, job.value, job.payload) for job in found]

    return read


@pytest.fixture
def refused(rows: Callable[[Queue], object]) -> Callable[..., AbstractContextManager[pytest.ExceptionInfo[Any]]]:
    """with refused(queue, SomeError): the block raises it and changes not one byte of the queue.

    A test that runs through many cases says which one by `case`.
    """

    @contextmanager
    def check(queue: Queue, *errors: type[Exception], case: str = "") -> Iterator[pytest.ExceptionInfo[Any]]:
        before = rows(queue)
        try:
            with pytest.raises(errors) as caught:
                yield caught
            assert rows(queue) == before
        except BaseException as failure:
            failure.add_note(f"case: {case}")
            raise

    return check


@pytest.fixture
def together() -> Callable[..., list[Any]]:
    """together(f, g, ...): run functions at once, a thread each, from a common start; return their results."""

    def run(*functions: Callable[[], T]) -> list[T]:
        start = threading.Barrier(len(functions))

        def started(function: Callable[[], T]) -> T:
            start.wait(PATIENCE_SECS)
            return function()

        with ThreadPoolExecutor(len(functions)) as pool:
            return list(pool.map(started, functions))

    return run
