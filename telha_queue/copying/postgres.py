"""A PostgreSQL schema as the source or the target of a copy.

Until a copy is finished, its `job` table is named `unfinished_copy`, which also stops clients that are already
connected. The table's comment identifies the run that may write to it, and a later run takes over.
"""

from __future__ import annotations

import os
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager, suppress
from secrets import randbits
from typing import Any

import psycopg

from telha_queue.copying.interface import BATCH_ROWS, Row, Rows, Section
from telha_queue.copying.tables import ROW_TABLES, SETTING_TABLES, SETTINGS, TABLES
from telha_queue.engines.postgres import failures
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.engines.postgres.rows import ROW_COLUMNS, Columns, columns_of, read_row
from telha_queue.engines.postgres.timeouts import NO_TIME_LIMITS
from telha_queue.errors import ChangesLost, ChangesNotKept, InvalidArgument, StorageError, TooBusy
from telha_queue.job import JobRecord
from telha_queue.reports import FsckReport
from telha_queue.scope import Scope

_UNFINISHED = "unfinished_copy"
_JOB_COLUMNS = ", ".join(("version", *Columns._fields))
_TIMEOUTS = f"SET LOCAL lock_timeout = '30s'; {NO_TIME_LIMITS}"
_FINGERPRINT = " UNION ALL ".join(
    f"SELECT '{table}', count(*), sum(xmin::text::bigint) FROM {{schema}}.{table}"
    for table in ("job", *ROW_TABLES, *SETTING_TABLES)
)
"""Changes with every write, because xmin is the transaction that wrote the row."""
_HAS_CONTENTS = "SELECT " + " OR ".join(
    [f"EXISTS (TABLE {{schema}}.{table})" for table in ("job", *ROW_TABLES)]
    + [f"EXISTS ({setting.select})" for setting in SETTINGS.values()]
)
_PENDING_RELEASES = "SELECT id FROM {schema}.pending_release ORDER BY id LIMIT $1"
_UNFINISHED_WORK = """
    SELECT 1 FROM {schema}.pending_release UNION ALL SELECT 1 FROM {schema}.change WHERE seq IS NULL LIMIT 1"""
_STORE_COUNTS = """
    INSERT INTO {schema}.count_delta (scope, kind, state, delta, at)
    SELECT scope, kind, state, count(*), $1::bigint FROM {schema}.unfinished_copy WHERE NOT archived GROUP BY 1, 2, 3
    UNION ALL SELECT $2, '', 0, 0, $1"""
"""The last row carries the clock, even if there are no live jobs."""
_SHAPE_OVERRIDES = "UPDATE {schema}.key_setting o SET per = l.per FROM {schema}.job_limit l WHERE l.name = o.name"


class _Reader:
    _job_table = "job"

    def __init__(self, database: Database, resources: ExitStack) -> None:
        self.name, self._sql = database.name, database.sql
        resources.callback(database.close)
        self._connection = resources.enter_context(database.connection())

    def read(self, section: Section) -> Rows:
        if section in SETTINGS:
            with self._transaction():
                values = self._execute(SETTINGS[section].select)
            yield from ((b"", value) for (value,) in values)
        elif table := TABLES.get(section):
            clauses = table.clauses.replace("{job}", self._job_table)
            with closing(self._stream(table.select, table.name, clauses)) as rows:
                yield from map(table.row, rows)
        else:
            clauses = f"WHERE archived = {section is Section.ARCHIVE} ORDER BY scope, state, place"
            with closing(self._stream(ROW_COLUMNS, self._job_table, clauses)) as rows:
                for row in rows:
                    job = read_row(row, None).job
                    yield job.key, job.value

    def _stream(self, columns: str, table: str, clauses: str) -> Generator[Any, None, None]:
        """Yield rows as the server sends them. The connection is busy until the generator is closed."""
        query = self._sql(f"SELECT {columns} FROM {{schema}}.{table} {clauses}")
        with self._transaction():
            yield from self._connection.cursor().stream(query, binary=True)

    @contextmanager
    def _transaction(self) -> Iterator[None]:
        try:
            with self._connection.transaction():
                self._execute(_TIMEOUTS)
                yield
        except psycopg.Error as error:
            raise failures.translate(error, self.name) from None

    def _execute(self, sql: str, params: Sequence[object] | None = None) -> list[Any]:
        cursor: psycopg.RawCursor[Any] = psycopg.RawCursor(self._connection).execute(self._sql(sql), params)
        return cursor.fetchall() if cursor.description else []


class PostgresSource(_Reader):
    """Implements `Source`. It takes no locks, so copying a running queue by mistake does not stall that queue."""

    def __init__(self, url: str) -> None:
        with ExitStack() as stack:
            database = Database(url, create=False, checks_clock=False)
            super().__init__(database, stack)
            self._engine = PostgresEngine(database)
            self._release_dependents(database)
            with suppress(ChangesLost, ChangesNotKept):
                self._engine.changes(None, 0, 1)  # numbers the latest changes
            self._fingerprint = self._read_fingerprint()
            self._resources = stack.pop_all()

    def fsck(self) -> FsckReport:
        return self._engine.fsck(False)

    def last_seen_us(self) -> int:
        return self._engine.last_seen_us()

    def require_unchanged(self) -> None:
        if self._read_fingerprint() != self._fingerprint or self._has_unfinished_work():
            raise TooBusy(
                f"{self.name}: the queue changed during the copy; stop its workers, servers and producers, "
                "then run telha copy with --restart"
            )

    def close(self) -> None:
        self._resources.close()

    def _release_dependents(self, database: Database) -> None:
        previous = None
        while rows := database.read(_PENDING_RELEASES, (BATCH_ROWS,)):
            if rows == previous:
                raise StorageError(f"{self.name}: cannot release the dependents of finished jobs; run telha fsck on it")
            self._engine.release_dependents([job_id for (job_id,) in rows])
            previous = rows

    def _read_fingerprint(self) -> list[Any]:
        with self._transaction():
            return sorted(self._execute(_FINGERPRINT))

    def _has_unfinished_work(self) -> bool:
        """Detect a write just before the first fingerprint, whose follow-up work would not be copied."""
        with self._transaction():
            return bool(self._execute(_UNFINISHED_WORK))


class PostgresTarget(_Reader):
    """Implements `Target`. The role must own the tables, as it does if the copy creates them."""

    _job_table = _UNFINISHED

    def __init__(self, url: str, restart: bool) -> None:
        self._run_id = os.urandom(16).hex()
        with ExitStack() as stack:
            super().__init__(Database(url, is_copy_target=True), stack)
            with self._transaction():
                self._take_over(restart)
            self._resources = stack.pop_all()

    def write(self, section: Section, rows: list[Row]) -> None:
        with self._own_transaction():
            if setting := SETTINGS.get(section):
                self._execute(setting.update, setting.parameters(rows[0][1]))
            elif table := TABLES.get(section):
                self._load(table.name, table.columns, [table.values(*row) for row in rows])
                if side := table.side:
                    self._load(side.name, side.columns, filter(None, [side.values(*row) for row in rows]))
            else:
                jobs = [JobRecord(key, value, None, section is Section.ARCHIVE) for key, value in rows]
                self._load(_UNFINISHED, _JOB_COLUMNS, ((randbits(63), *columns_of(job)) for job in jobs))
                self._load("job_cost", "id, cost", ((job.job_id.bytes, job.cost) for job in jobs if job.cost != 1))

    def finish(self, seen_us: int) -> None:
        with self._own_transaction():
            self._execute(_STORE_COUNTS, (seen_us, Scope.SYSTEM.key))
            self._execute(_SHAPE_OVERRIDES)
            self._execute("ANALYZE " + _qualified(_UNFINISHED, *ROW_TABLES))
            self._execute("ALTER TABLE {schema}.unfinished_copy RENAME TO job; COMMENT ON TABLE {schema}.job IS NULL")
            self._execute("SELECT {schema}.restore_limits_v1()")

    def close(self) -> None:
        self._resources.close()

    def _take_over(self, restart: bool) -> None:
        if self._execute("SELECT to_regclass('{schema}.unfinished_copy') IS NULL") == [(True,)]:
            self._require_empty()  # before locking, which would stall a queue that is in use
            self._execute("LOCK TABLE {schema}.job")
            self._require_empty()
            self._execute("ALTER TABLE {schema}.job RENAME TO unfinished_copy")
        self._execute(f"COMMENT ON TABLE {{schema}}.unfinished_copy IS '{self._run_id}'")
        if restart:
            self._execute("TRUNCATE " + _qualified(_UNFINISHED, *ROW_TABLES))
            for setting in SETTINGS.values():
                self._execute(setting.update, setting.default)

    def _require_empty(self) -> None:
        if self._execute(_HAS_CONTENTS) == [(True,)]:
            raise InvalidArgument(f"{self.name}: already holds a queue; copy to a new or empty schema (?schema=NAME)")

    @contextmanager
    def _own_transaction(self) -> Iterator[None]:
        """Open a transaction during which no other run can take over. COMMENT needs the same lock."""
        with self._transaction():
            self._require_ownership()  # the table is gone if another run has finished
            self._execute("LOCK TABLE {schema}.unfinished_copy IN SHARE UPDATE EXCLUSIVE MODE")
            self._require_ownership()
            yield

    def _require_ownership(self) -> None:
        [(run_id,)] = self._execute("SELECT obj_description(to_regclass('{schema}.unfinished_copy'), 'pg_class')")
        if run_id != self._run_id:
            raise TooBusy(f"{self.name}: another telha copy has taken over this target")

    def _load(self, table: str, columns: str, rows: Iterable[Sequence[object]]) -> None:
        name = self._sql(_qualified(table))
        cursor = self._connection.execute(f"SELECT {columns} FROM {name} LIMIT 0")
        types = [column.type_code for column in cursor.description or ()]
        with cursor.copy(f"COPY {name} ({columns}) FROM STDIN (FORMAT BINARY)") as copy:
            copy.set_types(types)
            for row in rows:
                copy.write_row(row)


def _qualified(*tables: str) -> str:
    return ", ".join(f"{{schema}}.{table}" for table in tables)
