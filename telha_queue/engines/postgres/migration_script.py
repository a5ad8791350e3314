"""Builds the SQL that creates or upgrades a schema, in three phases.

1. The tables, types and indexes of each pending migration, which is a directory of files that run in name order.
2. Every function, from the files of `functions/` in name order.
3. Each pending migration's `after_functions.sql`: the triggers and data changes that need those functions.

From version 3, the function `schema_version` holds the version, and the table `migration` holds only the versions that
earlier releases cannot use. A migration is therefore additive unless it inserts its number into that table.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from telha_queue.engines.postgres.timeouts import NO_TIME_LIMITS

DIRECTORY = Path(__file__).with_name("migrations")
FUNCTIONS = Path(__file__).with_name("functions")
_AFTER_FUNCTIONS = "after_functions.sql"
WRONG_VERSION = "23T01"
"""The SQLSTATE of a script that was built for another version. Its class makes it an IntegrityError."""

LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('telha migrate {schema}', 0));"
LOCK_TIMEOUT = "SET LOCAL lock_timeout = '100ms';"
"""Writers queue up behind a waiting migration. It also gives up before either side can be aborted as a deadlock."""

# These queries read the catalog itself: the cache behind to_regclass can be stale after a wait for an advisory lock.
NAMESPACE = """(SELECT oid FROM pg_namespace WHERE '"' || nspname || '"' = '{schema}')"""
VERSION = f"""coalesce(
    (SELECT substring(prosrc FROM '[0-9]+')::integer FROM pg_proc
     WHERE pronamespace = relnamespace AND proname = 'schema_version'),
    (SELECT 2 FROM pg_proc WHERE pronamespace = relnamespace AND proname = 'list_finished_v1'), 1)
FROM pg_class JOIN pg_attribute ON attrelid = oid AND attname = 'telha_version'
WHERE relname = 'migration' AND relnamespace = {NAMESPACE}"""
"""Follows SELECT, and returns no row if there is no queue. It depends on no row that a tool could have deleted."""

# CREATE SCHEMA IF NOT EXISTS would need the CREATE privilege on the database even if the schema exists.
_BOOTSTRAP = f"""DO $$ BEGIN
    IF {NAMESPACE} IS NULL THEN
        CREATE SCHEMA {{schema}};
    END IF;
END $$;
CREATE TABLE {{schema}}.migration (
    telha_version integer PRIMARY KEY,
    applied_at timestamptz NOT NULL DEFAULT now()
);"""
_OBJECTS = f"""(
    SELECT oid, 'TABLE' AS kind, oid::regclass::text AS name, relowner AS owner, relacl AS acl, relname = 'job' AS model
    FROM pg_class WHERE relkind = 'r' AND relnamespace = {NAMESPACE}
    UNION ALL SELECT oid, 'SEQUENCE', oid::regclass::text, NULL, relacl, relname = 'change_arrival_seq'
    FROM pg_class WHERE relkind = 'S' AND relnamespace = {NAMESPACE}
    UNION ALL SELECT oid, 'FUNCTION', oid::regprocedure::text, proowner, proacl, proname = 'write_v1'
    FROM pg_proc WHERE pronamespace = {NAMESPACE}
    UNION ALL SELECT reltype, 'TYPE', reltype::regtype::text, relowner, NULL, relname = 'job_v1'
    FROM pg_class WHERE relkind = 'c' AND relnamespace = {NAMESPACE}
)"""
_NOTE_OBJECTS = f"""DO $$ BEGIN
    PERFORM set_config('telha.old_objects', array_agg(oid)::text, true) FROM {_OBJECTS} old;
END $$;"""
_EXTEND_PRIVILEGES = f"""-- New objects get the owner and the privileges of the existing ones.
DO $$
DECLARE
    v_statement text;
BEGIN
    FOR v_statement IN
        WITH object AS {_OBJECTS}
        SELECT statement FROM object added JOIN object old ON old.model AND old.kind = added.kind, LATERAL (
            SELECT format('ALTER %s %s OWNER TO %s', added.kind, added.name, old.owner::regrole)
            WHERE added.owner <> old.owner
            UNION ALL SELECT format('GRANT %s ON %s %s TO %s %s', privilege_type, added.kind, added.name,
                CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END,
                CASE WHEN is_grantable THEN 'WITH GRANT OPTION' END)
            FROM aclexplode(old.acl)
        ) statements (statement)
        WHERE added.oid <> ALL (current_setting('telha.old_objects')::oid[])
    LOOP
        EXECUTE v_statement;
    END LOOP;
END $$;"""
_STEP = re.compile(
    r"^(?:CREATE INDEX (?P<created>\w+)\s+ON \{schema\}\.\w+|DROP INDEX \{schema\}\.(?P<dropped>\w+)"
    r"|ALTER TABLE \{schema\}\.(?P<altered>\w+) REPLICA IDENTITY FULL"
    r"|ALTER TABLE \{schema\}\.(?P<table>\w+) ALTER (?P<column>\w+) SET COMPRESSION lz4)[^;]*;",
    re.MULTILINE,
)
HAS_LZ4 = "(SELECT 'lz4' = ANY (enumvals) FROM pg_settings WHERE name = 'default_toast_compression')"


class Step(NamedTuple):
    """A statement that locks an existing table, and that the engine can work without. An upgrade runs it separately."""

    action: str
    """CREATE or DROP for an index, or ALTER for a table's replica identity or a column's compression."""
    name: str
    """The index, the table, or `table.column`."""
    sql: str
    is_optional: bool = False
    """Whether `migrate` succeeds without it if the table stays locked."""


class Migration(NamedTuple):
    """One change from the previous schema version to `version`."""

    version: int
    path: Path

    def text(self) -> str:
        """Return the contents of the files that precede the functions."""
        return _read(file for file in self.path.glob("*.sql") if file.name != _AFTER_FUNCTIONS)

    def sql(self, omits_steps: bool) -> str:
        """Return its statements that precede the functions, including those that record the version."""
        if self.version < 3:
            record = f"INSERT INTO {{schema}}.migration VALUES ({self.version});"
        else:
            record = (
                "CREATE OR REPLACE FUNCTION {schema}.schema_version() RETURNS integer LANGUAGE sql "
                f"AS 'SELECT {self.version}';"
            )
        text = _STEP.sub(lambda match: "" if omits_steps else _step(match).sql, self.text())
        return "\n".join([f"-- {self.path.name}", *[_BOOTSTRAP] * (self.version == 1), record, text])


def migrations(after: int = 0) -> list[Migration]:
    """Return the migrations that follow a version, in order."""
    found = [Migration(int(path.name[:4]), path) for path in DIRECTORY.glob("[0-9][0-9][0-9][0-9]_*")]
    return sorted(migration for migration in found if migration.version > after)


def latest_version() -> int:
    """Return the schema version that this release creates."""
    return migrations()[-1].version


def functions() -> str:
    """Return the statements that create or replace every function."""
    return _read(FUNCTIONS.glob("*.sql"))


def steps(after: int = 1) -> list[Step]:
    """Return the last step for each object in the migrations that follow a version. Never reuse an index's name."""
    matches = _STEP.finditer("\n".join(migration.text() for migration in migrations(after)))
    return list({step.name: step for step in map(_step, matches)}.values())


def transaction(after: int, *, includes_steps: bool) -> str:
    """Return one transaction that upgrades a schema of version `after`, and fails on any other. 0 creates the queue."""
    check = f"""DO $$ BEGIN
    IF coalesce((SELECT {VERSION}), 0) <> {after} THEN
        RAISE 'this script needs schema version {after}; run telha migrate' USING ERRCODE = '{WRONG_VERSION}';
    END IF;
END $$;"""
    pending = migrations(after)
    body = [
        *(migration.sql(omits_steps=after > 0) for migration in pending),
        "SET LOCAL check_function_bodies = off; -- a quoted body may call a function that follows it",
        functions(),
        _read(file for migration in pending for file in migration.path.glob(_AFTER_FUNCTIONS)),
    ]
    if after > 0:
        body = [_NOTE_OBJECTS, *body, _EXTEND_PRIVILEGES]
    if after > 0 and includes_steps:
        # Take the strongest locks first, so that nothing waits for a lock after a long index build.
        for step in sorted(steps(after), key=lambda step: step.action == "CREATE"):
            body.append(step.sql.replace("DROP INDEX", "DROP INDEX IF EXISTS"))
    start = f"BEGIN;\n{NO_TIME_LIMITS};\nSET LOCAL lock_timeout = 0;"
    settings = [LOCK_TIMEOUT, "SET LOCAL search_path = {schema}, pg_temp;"]
    return "\n".join([start, LOCK, check, *settings, *body, "COMMIT;\n"])


def _step(match: re.Match[str]) -> Step:
    if match["column"]:
        sql = f"DO $$ BEGIN IF {HAS_LZ4} THEN\n    {match[0]}\nEND IF; END $$;"
        return Step("ALTER", f"{match['table']}.{match['column']}", sql, is_optional=True)
    return Step(match[0].split()[0], match["created"] or match["dropped"] or match["altered"], match[0])


def _read(files: Iterable[Path]) -> str:
    return "\n".join(file.read_text("utf-8") for file in sorted(files))
