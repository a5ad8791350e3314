"""Temporary PostgreSQL servers for tests and benchmarks. They listen only on unix sockets and never run as root."""

from __future__ import annotations

import os
import pwd
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any, Self
from urllib.parse import quote, urlencode

import psycopg
from psycopg import sql

from tests.polling import wait_until
from tests.postgres.programs import bin_directory, find_program
from tests.processes import children_of

SUPERUSER = "telha"
TIMEOUT_SECS = 90
POLL_SECS = 0.02
HBA = [f"local all {SUPERUSER} trust", f"local replication {SUPERUSER} trust", "local all all scram-sha-256"]
FAST_SETTINGS = {
    "fsync": "off",
    "full_page_writes": "off",
    "wal_init_zero": "off",
    "max_wal_size": "64MB",
    "dynamic_shared_memory_type": "mmap",  # kept in the data directory, so a killed server leaks none
}
"""Commits still survive a killed server, but not a power cut."""
DEFAULT_SETTINGS = FAST_SETTINGS | {"telha.search_time": "3s"}
"""A busy machine must not split a small lease call into several claims, which can lease other jobs than one would."""
EMPTYING_STATEMENTS = """
SELECT format('DELETE FROM %%s;', c.oid::regclass)
    || CASE WHEN a.attname IS NULL THEN '' ELSE format('INSERT INTO %%s DEFAULT VALUES;', c.oid::regclass) END
FROM pg_class c LEFT JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'is_only_row'
WHERE c.relnamespace = to_regnamespace(%s) AND c.relkind = 'r' AND c.relname <> 'migration'
"""
"""Lists the statements that return each table of a queue to its state after the migrations."""


def url_of(*hosts: Path, user: str = SUPERUSER, password: str = "", database: str = "postgres", **options: Any) -> str:
    """Build a URL for one or more socket directories."""
    login = quote(user, safe="") + (f":{quote(password, safe='')}" if password else "")
    query = urlencode({"host": ",".join(map(str, hosts)), **options}, safe="/,", quote_via=quote)
    return f"postgresql://{login}@/{database}?{query}"


def kill_postgres(data: Path) -> None:
    """Send SIGKILL to the server that runs in a data directory and to its children. They share no process group."""
    lock_file = (data / "postmaster.pid").read_text().splitlines()
    tree = [int(lock_file[0])]
    for parent in tree:
        with suppress(ProcessLookupError):
            os.kill(parent, signal.SIGSTOP)  # so that it neither forks nor notices the death of the others
        tree.extend(children_of(parent))
    for member in reversed(tree):
        with suppress(ProcessLookupError):
            os.kill(member, signal.SIGKILL)
    subprocess.run(["ipcrm", "-m", lock_file[6].split()[1]], check=True)  # it would outlive the server


class Daemon:
    """A server process with a private directory. Use it as a context manager.

    Linux stops the process when the thread that started it ends, so a killed test run leaves no server behind.
    """

    stop_signal = signal.SIGQUIT

    def __init__(self, parent: Path | None = None) -> None:
        self.directory = Path(tempfile.mkdtemp(prefix="telha-pg-", dir=parent))
        self.log = self.directory / "log"
        self.process: subprocess.Popen[bytes] | None = None
        self._launcher: list[str] = []
        if sys.platform != "linux":
            return
        self._launcher += [find_program("setpriv"), f"--pdeathsig={self.stop_signal.name}"]
        if os.geteuid() == 0:
            user = pwd.getpwnam("nobody")
            os.chown(self.directory, user.pw_uid, user.pw_gid)
            self._launcher += [f"--reuid={user.pw_uid}", f"--regid={user.pw_gid}", "--clear-groups"]

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.stop(self.stop_signal)
        shutil.rmtree(self.directory, ignore_errors=True)

    def start(self) -> None:
        """Start the server and wait until it is ready."""
        raise NotImplementedError

    def stop(self, how: int = signal.SIGINT) -> None:
        """Shut the server down, keeping its files."""
        if self.process:
            self.process.send_signal(how)
            self.process.wait(TIMEOUT_SECS)

    def wait_until(self, condition: Callable[[], object]) -> None:
        """Poll a condition, ignoring connection failures. Fail with the server's log if it exits or time runs out."""

        def check() -> bool:
            with suppress(psycopg.OperationalError, ConnectionError):
                if condition():
                    return True
            if self.process.poll() is not None:
                raise self._failure(f"exited with status {self.process.returncode}")
            return False

        try:
            wait_until(check, TIMEOUT_SECS, POLL_SECS)
        except AssertionError as error:
            raise self._failure("timed out") from error

    def _spawn(self, *command: object) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            return subprocess.Popen(
                [*self._launcher, *map(str, command)],
                cwd=self.directory,
                # On macOS, PostgreSQL does not start without a locale.
                env={"PATH": os.defpath, "HOME": str(self.directory), "TZ": "UTC", "LC_ALL": "C"},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    def _write(self, name: str, lines: Sequence[str]) -> Path:
        path = self.directory / name
        path.write_text("\n".join(lines) + "\n")
        path.chmod(0o644)
        return path

    def _failure(self, problem: str) -> RuntimeError:
        return RuntimeError(f"{type(self).__name__} {problem}:\n{self.log.read_text(errors='replace')[-3000:]}")


class Endpoint(Daemon):
    """A daemon that accepts PostgreSQL clients on a socket in its directory."""

    _schema_numbers = count()

    def __init__(self, parent: Path | None = None) -> None:
        super().__init__(parent)
        self._empty_schemas: list[str] = []

    @property
    def dsn(self) -> str:
        """The superuser's URL for psycopg and the PostgreSQL tools."""
        return self.url()

    def url(self, **options: Any) -> str:
        """Build a URL. The options are `user`, `password`, `database`, `schema` and libpq's parameters."""
        return url_of(self.directory, **options)

    def connect(self, *, autocommit: bool = True) -> psycopg.Connection[Any]:
        """Connect as the superuser."""
        return psycopg.connect(self.dsn, autocommit=autocommit)

    def execute(self, statement: Any, parameters: Sequence[Any] | None = None) -> list[tuple[Any, ...]]:
        """Run a statement as the superuser and return its rows, if any."""
        with self.connect() as connection:
            cursor = connection.execute(statement, parameters)
            return cursor.fetchall() if cursor.description else []

    @contextmanager
    def schema(self) -> Iterator[str]:
        """Provide an unused schema name, and drop that schema afterwards."""
        name = f"queue_{next(self._schema_numbers)}"
        try:
            yield name
        finally:
            self.execute(sql.SQL("DROP SCHEMA IF EXISTS {} CASCADE").format(sql.Identifier(name)))

    @contextmanager
    def reused_schema(self) -> Iterator[str]:
        """Provide a schema that is missing or holds an empty queue, for a test that changes only rows.

        Emptying it afterwards costs a fraction of dropping it and running the migrations again.
        """
        name = self._empty_schemas.pop() if self._empty_schemas else f"queue_{next(self._schema_numbers)}"
        yield name
        self.empty(name)
        self._empty_schemas.append(name)

    def empty(self, schema: str) -> None:
        """Return each table of a queue to its state after the migrations."""
        with self.connect() as connection:
            connection.execute("".join(statement for (statement,) in connection.execute(EMPTYING_STATEMENTS, [schema])))


class Server(Endpoint):
    """A PostgreSQL server, or a streaming standby of another one. Every role but the superuser needs a password."""

    def __init__(
        self,
        settings: Mapping[str, str] = DEFAULT_SETTINGS,
        *,
        parent: Path | None = None,
        standby_of: Server | None = None,
    ) -> None:
        super().__init__(parent)
        self.data = self.directory / "data"
        self.standby_of = standby_of
        self._settings = {
            "listen_addresses": "",
            "port": "5432",
            "unix_socket_directories": self.directory,
            "hba_file": self._write("hba.conf", HBA),
            "max_connections": "200",
            **settings,
        }

    def start(self) -> None:
        if not self.data.exists():
            self._create()
        options = [f"--{name}={value}" for name, value in self._settings.items()]
        self.process = self._spawn(bin_directory() / "postgres", "-D", self.data, *options)
        self.wait_until(lambda: self.execute("SELECT 1"))

    def kill(self) -> None:
        """End the server and all its processes at once, as if their machine had failed."""
        kill_postgres(self.data)
        self.process.wait(TIMEOUT_SECS)

    def promote(self) -> None:
        """Turn this standby into a primary."""
        self._run("pg_ctl", "promote")

    def _create(self) -> None:
        if self.standby_of:
            self._run("pg_basebackup", "--no-sync", "-d", self.standby_of.dsn, "--write-recovery-conf", "-c", "fast")
        else:
            self._run("initdb", "--no-sync", "-U", SUPERUSER, "-E", "UTF8", "--no-locale", "--wal-segsize=4")

    def _run(self, program: str, *options: str) -> None:
        if self._spawn(bin_directory() / program, *options, "-D", self.data).wait(TIMEOUT_SECS):
            raise self._failure(f"could not run {program}")


class PgBouncer(Endpoint):
    """PgBouncer. By default, consecutive transactions of a client run in different server sessions."""

    stop_signal = signal.SIGKILL

    def __init__(self, server: Server, pool_size: int = 4, mode: str = "transaction", rotates: bool = True) -> None:
        super().__init__()
        self._settings = [
            "[databases]",
            f"postgres = host={server.directory} user={SUPERUSER}",
            "[pgbouncer]",
            f"unix_socket_dir = {self.directory}",
            "listen_port = 5432",
            "auth_type = any",
            f"pool_mode = {mode}",
            f"server_round_robin = {rotates:d}",
            f"default_pool_size = {pool_size}",
            f"min_pool_size = {pool_size}",
        ]

    def start(self) -> None:
        self.process = self._spawn(find_program("pgbouncer"), self._write("pgbouncer.ini", self._settings))
        self.wait_until(lambda: self.execute("SELECT 1"))
