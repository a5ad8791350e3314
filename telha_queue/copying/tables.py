"""How the sections other than jobs map to PostgreSQL tables."""

from __future__ import annotations

import struct
from collections.abc import Callable
from typing import Any, NamedTuple

from telha_queue.copying.interface import Row, Section
from telha_queue.engines.interface import LimitSpec
from telha_queue.engines.postgres.limit_rows import (
    BUDGET_COLUMNS,
    BUDGET_JOIN,
    LIMIT_COLUMNS,
    OVERRIDE_NUMBERS,
    budget_values,
    limit_values,
    read_limit,
)
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.engines.rocks.limit_rows import pack_limit, unpack_limit
from telha_queue.errors import CorruptionError
from telha_queue.job import ID_BYTES
from telha_queue.scope import SCOPE_BYTES

_CHANGE_HEADER = struct.Struct(">qB32s16sB")
_COST_KEY = struct.Struct(">q16sq")
_OVERRIDE = struct.Struct(">6q")


class SideTable(NamedTuple):
    """A second table, which holds a part of some of a section's rows."""

    name: str
    columns: str
    values: Callable[[bytes, bytes], tuple[object, ...] | None]


class Table(NamedTuple):
    """The storage of one section."""

    name: str
    select: str
    clauses: str
    """Selects the section's rows in key order. `{job}` stands for the name of the job table."""
    columns: str
    values: Callable[[bytes, bytes], tuple[object, ...]]
    """Converts a key and a value to `columns`."""
    row: Callable[[Any], Row] = tuple
    """Converts the values of `select` to a key and a value."""
    side: SideTable | None = None


def _blobs(is_result: bool) -> Table:
    return Table(
        "blob",
        "id, value",
        f"WHERE is_result = {is_result} ORDER BY id",
        "id, is_result, value",
        lambda key, value: (key, is_result, value),
    )


def _keys(is_unique: bool) -> Table:
    return Table(
        "job_key",
        "scope || key, id",
        f"WHERE is_unique = {is_unique} ORDER BY scope, key",
        "scope, is_unique, key, id",
        lambda key, value: (key[:SCOPE_BYTES], is_unique, key[SCOPE_BYTES:], value),
    )


def _pause(key: bytes, value: bytes) -> tuple[object, ...]:
    kind_offset = 1 + SCOPE_BYTES * key[0]
    return key[1:kind_offset], key[kind_offset:], int.from_bytes(value[:8]), value[8:]


def _pause_end(key: bytes, value: bytes) -> tuple[object, ...]:
    return *_pause(key, value[8:])[:3], int.from_bytes(value[:8])


def _spec(key: bytes, value: bytes) -> LimitSpec:
    if (spec := unpack_limit(key, value)) is None:
        raise CorruptionError(f"limit {key!r} of the source is malformed; run telha fsck --repair on it")
    return spec


def _budget(key: bytes, value: bytes) -> tuple[object, ...] | None:
    return budget_values(spec) if (spec := _spec(key, value)).cost_count else None


def _limit_row(values: Any) -> Row:
    spec = read_limit(values)
    return spec.name.encode(), pack_limit(spec)


def _start(key: bytes, value: bytes) -> tuple[object, ...]:
    name, _, rest = key.partition(b"\0")
    return name, int.from_bytes(rest[:8]), value


def _cost(key: bytes, value: bytes) -> tuple[object, ...]:
    name, _, rest = key.partition(b"\0")
    return name, *_COST_KEY.unpack(rest), int.from_bytes(value[:8]), value[8:]


def _cost_row(values: Any) -> Row:
    name, at_us, job_id, generation, number, later_leases, value, *job = values
    if generation is None and job[0] is None:  # the job is purged, so any unique number will do
        generation = 2**62 + number
    elif generation is None:  # exact for the latest lease, which alone can still report a cost
        generation = read_row(job, None).job.lease_generation - later_leases
    return name + b"\0" + _COST_KEY.pack(at_us, job_id, generation), value


def _override(key: bytes, value: bytes) -> tuple[object, ...]:
    name, _, limit_key = key.partition(b"\0")
    return name, limit_key, "", *(None if number < 0 else number for number in _OVERRIDE.unpack(value))


def _override_row(values: Any) -> Row:
    name, key, *numbers = values
    return name + b"\0" + key, _OVERRIDE.pack(*(-1 if number is None else number for number in numbers))


def _change(key: bytes, value: bytes) -> tuple[object, ...]:
    try:
        (seq,) = struct.unpack(">q", key)
        at_us, state, scope, job_id, kind_bytes = _CHANGE_HEADER.unpack_from(value)
        text = value[_CHANGE_HEADER.size :]
        return seq, at_us, state, scope, job_id, text[:kind_bytes], text[kind_bytes:].decode()
    except (struct.error, UnicodeDecodeError):  # fsck does not check the feed
        raise CorruptionError(
            f"change {int.from_bytes(key[:8])} of the source is malformed; clear the feed with telha changes --keep 0"
        ) from None


TABLES = {
    Section.PAYLOADS: _blobs(is_result=False),
    Section.RESULTS: _blobs(is_result=True),
    Section.IDEMPOTENCY: _keys(is_unique=False),
    Section.UNIQUE: _keys(is_unique=True),
    Section.LINKS: Table(
        "link",
        "dependency || dependent, ''::bytea",
        "ORDER BY dependency, dependent",
        "dependency, dependent",
        lambda key, _: (key[:ID_BYTES], key[ID_BYTES:]),
    ),
    Section.DATA: Table("data", "key, value", "ORDER BY key", "key, value", lambda *row: row),
    Section.SCOPES: Table("scope", "scope, name", "ORDER BY scope", "scope, name", lambda *row: row),
    Section.PAUSES: Table(
        "pause",
        "boolsend(scope <> '') || scope || kind, int8send(at) || actor",
        "LEFT JOIN {schema}.pause_end USING (scope, kind, at) WHERE until IS NULL ORDER BY scope, kind",
        "scope, kind, at, actor",
        _pause,
    ),
    Section.TIMED_PAUSES: Table(
        "pause",
        "boolsend(scope <> '') || scope || kind, int8send(until) || int8send(at) || actor",
        "JOIN {schema}.pause_end USING (scope, kind, at) ORDER BY scope, kind",
        "scope, kind, at, actor",
        lambda key, value: _pause(key, value[8:]),
        side=SideTable("pause_end", "scope, kind, at, until", _pause_end),
    ),
    Section.LIMITS: Table(
        "job_limit",
        f"{LIMIT_COLUMNS}, cost_count, cost_us",
        f"{BUDGET_JOIN} ORDER BY name",
        LIMIT_COLUMNS,
        lambda key, value: limit_values(_spec(key, value)),
        _limit_row,
        SideTable("limit_budget", BUDGET_COLUMNS, _budget),
    ),
    Section.STARTS: Table(
        "limit_start",
        """name || decode('00', 'hex') || int8send(at)
            || int8send(row_number() OVER (PARTITION BY name, at ORDER BY key)), key""",
        "ORDER BY 1",
        "name, at, key",
        _start,
    ),
    Section.COSTS: Table(
        "limit_spend",
        """name, at, limit_spend.id, generation, number,
            row_number() OVER (PARTITION BY name, limit_spend.id ORDER BY at DESC, number DESC) - 1,
            int8send(cost) || key, job.*""",
        f"""LEFT JOIN (SELECT {ROW_COLUMNS} FROM {{schema}}.{{job}}) job
            ON job.id = limit_spend.id AND generation IS NULL ORDER BY name, at, limit_spend.id, number""",
        "name, at, id, generation, cost, key",
        _cost,
        _cost_row,
    ),
    Section.OVERRIDES: Table(
        "key_setting",
        f"name, key, {OVERRIDE_NUMBERS}",
        f"WHERE num_nonnulls({OVERRIDE_NUMBERS}) > 0 ORDER BY name, key",
        f"name, key, per, {OVERRIDE_NUMBERS}",  # finishing the copy sets `per`
        _override,
        _override_row,
    ),
    Section.WEIGHTS: Table(
        "weight",
        "scope, int2send(weight::smallint)",
        "ORDER BY scope",
        "scope, weight",
        lambda key, value: (key, int.from_bytes(value)),
    ),
    Section.SETTINGS: Table("setting", "name, value", "ORDER BY name", "name, value", lambda *row: row),
    Section.CHANGES: Table(
        "change",
        """int8send(seq), int8send(at) || substr(int2send(state), 2) || scope || id
            || substr(int4send(length(kind)), 4) || kind || convert_to(transition, 'UTF8')""",
        "WHERE seq > (SELECT oldest FROM {schema}.feed) ORDER BY seq",
        "seq, at, state, scope, id, kind, transition",
        _change,
    ),
}


class Setting(NamedTuple):
    """A section that is stored in tables with one row."""

    select: str
    """Returns the value, or no row for the default."""
    update: str
    parameters: Callable[[bytes], tuple[object, ...]]
    default: tuple[object, ...]
    """The parameters that restore the default."""


SETTINGS = {
    Section.FEED: Setting(
        """SELECT int8send(changes_kept) || int8send(oldest + 1) FROM {schema}.meta, {schema}.feed
            WHERE changes_kept > 0 OR oldest > 0""",
        """WITH kept AS (UPDATE {schema}.meta SET changes_kept = $1)
            UPDATE {schema}.feed SET oldest = $2, newest = greatest($2, (SELECT max(seq) FROM {schema}.change))""",
        lambda value: (int.from_bytes(value[:8]), int.from_bytes(value[8:]) - 1),
        (0, 0),
    ),
    Section.FLOOR: Setting(
        "SELECT int8send(generation_floor) FROM {schema}.meta WHERE generation_floor > 0",
        "UPDATE {schema}.meta SET generation_floor = $1",
        lambda value: (int.from_bytes(value),),
        (0,),
    ),
    Section.TOKENS: Setting(
        "SELECT document FROM {schema}.access_tokens WHERE document IS NOT NULL",
        "UPDATE {schema}.access_tokens SET document = $1",
        lambda value: (value,),
        (None,),
    ),
}

ROW_TABLES = sorted(
    {part.name for table in TABLES.values() for part in (table, table.side) if part} | {"pending_release", "job_cost"}
)
"""The tables besides `job` that are empty in an empty queue."""
SETTING_TABLES = ("access_tokens", "feed", "meta")
