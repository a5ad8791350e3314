"""How the sections other than jobs map to PostgreSQL tables."""

from __future__ import annotations

import struct
from collections.abc import Callable
from typing import Any, NamedTuple

from telha_queue.copying.interface import Row, Section
from telha_queue.engines.postgres.limit_rows import LIMIT_COLUMNS, limit_values, read_limit
from telha_queue.engines.rocks.limit_rows import LIMIT_PREFIX, decode_limit, encode_limit
from telha_queue.errors import CorruptionError
from telha_queue.job import ID_BYTES
from telha_queue.scope import SCOPE_BYTES

_CHANGE_HEADER = struct.Struct(">qB32s16sB")


class Table(NamedTuple):
    """The storage of one section."""

    name: str
    select: str
    clauses: str
    """Selects the section's rows in key order."""
    columns: str
    values: Callable[[bytes, bytes], tuple[object, ...]]
    """Converts a key and a value to `columns`."""
    row: Callable[[Any], Row] = tuple
    """Converts the values of `select` to a key and a value."""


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


def _limit(key: bytes, value: bytes) -> tuple[object, ...]:
    if (spec := decode_limit(LIMIT_PREFIX + key, value)) is None:
        raise CorruptionError(f"limit {key!r} of the source is malformed; run telha fsck --repair on it")
    return limit_values(spec)


def _limit_row(values: Any) -> Row:
    spec = read_limit(values)
    return spec.name.encode(), encode_limit(spec)


def _start(key: bytes, value: bytes) -> tuple[object, ...]:
    name, _, rest = key.partition(b"\0")
    return name, int.from_bytes(rest[:8]), value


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
        "ORDER BY scope, kind",
        "scope, kind, at, actor",
        _pause,
    ),
    Section.LIMITS: Table("job_limit", LIMIT_COLUMNS, "ORDER BY name", LIMIT_COLUMNS, _limit, _limit_row),
    Section.STARTS: Table(
        "limit_start",
        """name || decode('00', 'hex') || int8send(at)
            || int8send(row_number() OVER (PARTITION BY name, at ORDER BY key)), key""",
        "ORDER BY 1",
        "name, at, key",
        _start,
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

ROW_TABLES = sorted({table.name for table in TABLES.values()} | {"pending_release"})
"""The tables besides `job` that are empty in an empty queue."""
SETTING_TABLES = ("access_tokens", "feed", "meta")
