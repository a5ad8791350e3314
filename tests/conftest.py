"""Shared fixtures: the engines under test, a manual clock and concurrency helpers."""

from __future__ import annotations

import gc
import os
import resource
import shutil
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from typing import Any, TypeVar

import pytest
from hypothesis import settings

from telha_queue._internal.platform import IS_LINUX
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.testing import ManualClock
from tests import parts, selection, staggered_imports
from tests.owners import shared_path as shared_path
from tests.polling import TIMEOUT_SECS
from tests.postgres.fixtures import make_postgres_url, pgbouncer, postgres, postgres_schema, postgres_url  # noqa: F401
from tests.postgres.programs import NotInstalled
from tests.seed import SEED, SEED_SETTING

T = TypeVar("T")

FAST_CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024)
"""Settings for fast tests: no fsync and small memtables."""
TMPFS = Path("/dev/shm")
TMPFS_BYTES = 2 * 2**30
LINUX_MARKER = "linux(tool=None): tests a feature of the Linux build or, in any build, uses a `tool` that macOS lacks"
PRELOADING_FIXTURES = {"disk_fault_library", "kill_at_each_call"}


def _open_memory(path: Path, config: QueueConfig) -> Engine:
    from telha_queue.engines.memory import MemoryEngine

    return MemoryEngine(config)


def _open_rocks(path: Path, config: QueueConfig) -> Engine:
    from telha_queue.engines.rocks import RocksEngine

    return RocksEngine.open(path, config)


def _open_shared(path: Path, config: QueueConfig) -> Engine:
    from tests.shared_engine import open_shared

    return open_shared(path, config)


def _open_served(path: Path, config: QueueConfig) -> Engine:
    from tests.server_engines import open_served

    return open_served(path, config)


def _open_looped(path: Path, config: QueueConfig) -> Engine:
    from tests.async_adapter import open_looped

    return open_looped(path, config)


def _open_tls(path: Path, config: QueueConfig) -> Engine:
    from tests.server_engines import open_served

    return open_served(path, config, is_tls=True)


def _open_postgres(url: str, config: QueueConfig) -> Engine:
    from telha_queue.engines.postgres.database import Database
    from telha_queue.engines.postgres.engine import PostgresEngine

    return PostgresEngine(Database(url, checks_clock=False), config)


def _open_looped_postgres(url: str, config: QueueConfig) -> Engine:
    from tests.postgres.async_adapter import open_looped_postgres

    return open_looped_postgres(url, config)


# A background shell job may ignore SIGINT and nohup ignores SIGHUP, and every subprocess would inherit that.
signal.signal(signal.SIGINT, signal.default_int_handler)
if signal.getsignal(signal.SIGHUP) is signal.SIG_IGN:
    signal.signal(signal.SIGHUP, lambda *_: None)
# The suite starts thousands of subprocesses; without cached bytecode each would recompile the package.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
# Parallel workers collect tests independently and must agree on the order, including set iteration order.
os.environ.setdefault("PYTHONHASHSEED", str(SEED))
# Most tests that start a server are not about access. tests/server/test_sign_in.py covers the default.
os.environ["TELHA_ANONYMOUS"] = "1"
if sys.platform == "darwin":  # its default directory is too deep for sockets, and it allows only 256 descriptors
    os.environ["TMPDIR"] = tempfile.tempdir = os.path.realpath("/tmp")
    _, _hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(_hard_limit, 10240), _hard_limit))

ENGINES: dict[str, Callable[[Any, QueueConfig], Engine]] = {
    "memory": _open_memory,
    "rocks": _open_rocks,
    "shared": _open_shared,
    "served": _open_served,
    "tls": _open_tls,
    "async": _open_looped,
    "postgres": _open_postgres,
    "pgbouncer": _open_postgres,
    "async_postgres": _open_looped_postgres,
}
"""Register a new engine here. Every engine must pass tests/engine/."""
POSTGRES_ENDPOINTS = {"postgres": "postgres", "pgbouncer": "pgbouncer", "async_postgres": "postgres"}
"""The fixture to which each PostgreSQL engine connects."""
SELECTED_ENGINES = os.environ.get("TELHA_ENGINES", "memory,rocks,shared,served,postgres").split(",")
SMOKE_TEST_FILES = {
    "tls": ("test_batches.py", "test_blocking_lease.py", "test_fencing.py"),
    "async": (
        *("test_blocking_lease.py", "test_chains.py", "test_complete_and_lease.py", "test_data.py"),
        "test_finish_many.py",
    ),
    "pgbouncer": ("test_batches.py", "test_blocking_lease.py", "test_changes.py", "test_transactions.py"),
}
"""Engines that differ from another only in transport run just these files, unless TELHA_ENGINES is set."""
QUICK_ON_EVERY_ENGINE = ("test_batches.py", "test_fencing.py")

SLOWDOWN = {"shared": 4, "served": 12, "tls": 12, "async": 24, "postgres": 24, "pgbouncer": 24, "async_postgres": 24}
"""Divisor for the iteration counts of long tests on slow engines; `make torture` makes up the coverage."""


class Engines:
    """Opens engines of one type, each in its own directory or schema, and closes them after the test."""

    def __init__(self, name: str, root: Path, new_url: Callable[[], str] | None = None) -> None:
        self._opener = ENGINES[name]
        self.slowdown = SLOWDOWN.get(name, 1)
        self._name = name
        self._root = root
        self._new_url = new_url
        self._opened: list[tuple[Engine, Path | str, QueueConfig]] = []

    def open(self, config: QueueConfig | None = None) -> Engine:
        """Open an empty engine."""
        location = self._new_url() if self._new_url else self._root / f"queue{len(self._opened)}"
        return self._open(location, config or FAST_CONFIG)

    def reopen(self, engine: Engine) -> Engine:
        """Close an engine and reopen its directory. Skips the test if the engine is not durable."""
        if not engine.capabilities.durable:
            pytest.skip("the engine is not durable")
        engine.close()
        path, config = next((path, config) for candidate, path, config in self._opened if candidate is engine)
        return self._open(path, config)

    def queue(self, engine: Engine, config: QueueConfig, clock: ManualClock) -> Queue:
        """Wrap an engine in the matching queue class."""
        if self._name == "async":
            from tests.async_adapter import LoopedQueue

            return LoopedQueue(engine, config, clock)
        if self._name == "async_postgres":
            from tests.postgres.async_adapter import LoopedPostgresQueue

            return LoopedPostgresQueue(engine, config, clock)
        return Queue(engine, config, clock)

    def close(self) -> None:
        """Close every engine opened so far."""
        for engine, _, _ in self._opened:
            engine.close()

    def _open(self, path: Path | str, config: QueueConfig) -> Engine:
        engine = self._opener(path, config)
        self._opened.append((engine, path, config))
        return engine


def tmpfs_has_room() -> bool:
    return TMPFS.is_dir() and shutil.disk_usage(TMPFS).free > TMPFS_BYTES


@pytest.fixture
def default_sigint():
    """Make SIGINT raise KeyboardInterrupt during a test, and restore the previous handler afterwards."""
    previous = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, previous)


@pytest.fixture
def tmpfs_path() -> Iterator[Path]:
    """A temporary directory, on tmpfs if it has room, because opening a store costs about a dozen fsyncs."""
    with tempfile.TemporaryDirectory(prefix="telha-", dir=TMPFS if tmpfs_has_room() else None) as path:
        yield Path(path)


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add the options that `make test`, `make test-part` and `make test-recent` use."""
    parser.addoption("--part", choices=parts.DIRECTORIES, help="run only the tests of one part of the project")
    parser.addoption("--sample", action="store_true", help="run only some cases of each test, chosen by TELHA_SEED")
    parser.addoption("--shard", type=int, nargs=2, metavar=("K", "N"), help="run only shard K, modulo N, of N shards")
    parser.addoption("--stop-at", type=int, help="skip the tests that have not started by this Unix time")


@pytest.hookimpl(tryfirst=True)
def pytest_configure(config: pytest.Config) -> None:
    """Register the markers and plugins. With `-m quick`, shorten random tests and put `tmp_path` on tmpfs too."""
    config.addinivalue_line("markers", "quick: part of the suite that `make test` runs")
    config.addinivalue_line("markers", LINUX_MARKER)
    selection.is_quick = config.option.markexpr == "quick"
    if selection.is_quick and hasattr(config, "workerinput"):
        config.pluginmanager.register(staggered_imports)
    if selection.is_quick:
        settings.register_profile("quick", settings(), max_examples=selection.scaled(settings().max_examples))
        settings.load_profile("quick")
    can_use_tmpfs = tmpfs_has_room() and not os.statvfs(TMPFS).f_flag & os.ST_NOEXEC  # tests compile programs
    if selection.is_quick and config.option.basetemp is None and can_use_tmpfs:
        directory = tempfile.TemporaryDirectory(prefix="telha-", dir=TMPFS, ignore_cleanup_errors=True)
        config.add_cleanup(directory.cleanup)
        config.option.basetemp = directory.name


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the directories of other parts than that of `--part`."""
    part = config.getoption("part")
    return True if part and parts.has_no_tests(part, collection_path) else None


def pytest_itemcollected(item: pytest.Item) -> None:
    """Skip the tests that need Linux."""
    if item.nodeid.startswith("tests/torture/") or PRELOADING_FIXTURES.intersection(item.fixturenames):
        item.add_marker(pytest.mark.linux(tool="fault injection"))
    for tool in [marker.kwargs.get("tool") for marker in item.iter_markers("linux")]:
        if not (sys.platform == "linux" if tool else IS_LINUX):
            item.add_marker(pytest.mark.skip(reason=f"needs Linux for {tool or 'the feature under test'}"))


@pytest.hookimpl(trylast=True)  # a sample is taken from the cases that `-m` has selected
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the tests that `--part`, `--shard` and `--sample` omit."""
    selected = set(items)
    if part := config.getoption("part"):
        selected = {item for item in selected if parts.part_of(item) == part}
    if shard := config.getoption("shard"):
        selected = {item for item in selected if selection.is_in_shard(item, *shard)}
    if config.getoption("sample"):
        selected = selection.sample(selected, SEED)
    config.hook.pytest_deselected(items=[item for item in items if item not in selected])
    items[:] = [item for item in items if item in selected]


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Suspend garbage collection, which would take a third of the time that importing the tests takes."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.enable()


@pytest.fixture(scope="module", autouse=True)
def freeze_heap() -> None:
    """Exempt imported modules, collected tests and reports from garbage collection, which would rescan them."""
    gc.collect()
    gc.freeze()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Add the random seed to each failure report so that the run can be reproduced.

    Lone surrogates in captured output are escaped, because pytest-xdist aborts the whole run if it must send one.
    """
    report = yield
    report.sections = [(title, text.encode(errors="backslashreplace").decode()) for title, text in report.sections]
    if report.failed:
        report.sections.append(("Seed", SEED_SETTING))
    return report


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call() -> Generator[None, None, None]:
    """Skip a test that needs a missing PostgreSQL program."""
    try:
        return (yield)
    except NotInstalled as error:
        if os.environ.get("TELHA_NEEDS_POSTGRES"):
            raise
        pytest.skip(str(error))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None, None, None]:
    """Apply `--stop-at`. Fixtures may need PostgreSQL too."""
    stop_at = item.config.getoption("stop_at")
    if stop_at is not None and time.time() > stop_at:
        item.add_marker(pytest.mark.skip(reason="the time of --stop-at has passed"))
    return (yield from pytest_runtest_call())


def engines_for(path: Path) -> list[str]:
    """Return the engines on which the tests of a file run."""
    if "TELHA_ENGINES" in os.environ:
        return SELECTED_ENGINES
    is_conformance = path.parent.name in parts.CONFORMANCE
    if selection.is_quick:
        if is_conformance and path.name in QUICK_ON_EVERY_ENGINE:
            return SELECTED_ENGINES
        return ["memory", "rocks"] if is_conformance else ["memory"]
    variants = [name for name, files in SMOKE_TEST_FILES.items() if path.name in files]
    if path.parent.name == "engine":
        variants.append("async_postgres")
    return SELECTED_ENGINES + variants


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Parametrize a test over the engines that apply to it."""
    if "engines" in metafunc.fixturenames:
        metafunc.parametrize("engines", engines_for(metafunc.definition.path), indirect=True)


@pytest.fixture
def engines(request: pytest.FixtureRequest, tmpfs_path: Path) -> Iterator[Engines]:
    """A factory for the engine type under test."""
    with ExitStack() as schemas:

        def new_url() -> str:
            return endpoint.url(schema=schemas.enter_context(endpoint.reused_schema()))

        fixture = POSTGRES_ENDPOINTS.get(request.param)
        endpoint = request.getfixturevalue(fixture) if fixture else None
        engines = Engines(request.param, tmpfs_path, new_url if endpoint else None)
        yield engines
        engines.close()


@pytest.fixture
def engine(engines: Engines) -> Engine:
    """An empty instance of the engine under test."""
    return engines.open()


@pytest.fixture
def clock() -> ManualClock:
    """The clock of `queue` and `make_queue`."""
    return ManualClock()


@pytest.fixture
def queue(engines: Engines, engine: Engine, clock: ManualClock) -> Queue:
    """An empty queue with default settings on the engine under test."""
    return engines.queue(engine, FAST_CONFIG, clock)


@pytest.fixture
def make_queue(engines: Engines, clock: ManualClock) -> Callable[..., Queue]:
    """Build an empty queue with custom settings: make_queue(max_attempts=1)."""

    def build(**settings: Any) -> Queue:
        config = FAST_CONFIG.replace(**settings)
        return engines.queue(engines.open(config), config, clock)

    return build


@pytest.fixture
def reopen(engines: Engines, clock: ManualClock) -> Callable[[Queue], Queue]:
    """Close and reopen a queue. Skips the test if the engine is not durable."""
    return lambda queue: engines.queue(engines.reopen(queue._engine), queue.config, clock)


@pytest.fixture
def rows() -> Callable[[Queue], list[tuple[bytes, bytes, bytes]]]:
    """Read the key, value and payload of every job: live jobs, then archived jobs, each in key order."""

    def read(queue: Queue) -> list[tuple[bytes, bytes, bytes]]:
        jobs: list[JobRecord] = []
        for archived in (False, True):
            after: JobRecord | None = None
            while page := queue.list(limit=1000, after=after, archived=archived):
                jobs += page
                after = page[-1]
        return [(job.key, job.value, job.payload) for job in jobs]

    return read


@pytest.fixture
def assert_rejected(
    rows: Callable[[Queue], object],
) -> Callable[..., AbstractContextManager[pytest.ExceptionInfo[Any]]]:
    """with assert_rejected(queue, SomeError): assert that the block raises the error and leaves every job unchanged.

    `case` labels the failure in tests that loop over several inputs.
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
def run_concurrently() -> Callable[..., list[Any]]:
    """run_concurrently(f, g, ...): start the functions simultaneously, one thread each, and return their results."""

    def run(*functions: Callable[[], T]) -> list[T]:
        start = threading.Barrier(len(functions))

        def run_after_barrier(function: Callable[[], T]) -> T:
            start.wait(TIMEOUT_SECS)
            return function()

        with ThreadPoolExecutor(len(functions)) as pool:
            return list(pool.map(run_after_barrier, functions))

    return run
