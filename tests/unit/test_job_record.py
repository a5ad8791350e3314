"""JobRecord, the immutable view of a stored job that queue operations return."""

from __future__ import annotations

import copy
import pickle
import subprocess
import sys
from uuid import UUID

import pytest
from hypothesis import given
from samples import JOB_ID, NOW, fresh, leased, records

from telha_queue._internal import _codec
from telha_queue._internal._codec import encode_key, encode_record
from telha_queue.errors import CorruptRecord, StorageError, UnsupportedVersion
from telha_queue.job import JobEvent, JobRecord, JobState
from telha_queue.model.record import RecordFields
from telha_queue.scope import Scope

ACME = Scope.named("acme")
CONVERTED_FIELDS = {"job_id", "payload", "headers", "progress", "result", "depends_on", "waits_for", "extra"}
CONVERTED_FIELDS |= {"not_before", "held_not_before", "dependency_policy", "has_dependents", "cost", "replaced_by"}
PLAIN_FIELDS = set(RecordFields._fields) - CONVERTED_FIELDS


class StubSource:
    """Loads payloads and results that are stored out of line, that is, outside the job record."""

    def __init__(self, load):
        self.load_payload = self.load_result = load
        self.scope_of = Scope


def record_of(fields: RecordFields, load=None) -> JobRecord:
    key = encode_key(ACME.key, fields.state, fields.priority, fields.created_at, fields.job_id)
    return JobRecord(key, encode_record(fields), load and StubSource(load))


OUT_OF_LINE = [("payload", fresh(payload=None, payload_bytes=5)), ("result", fresh(result_bytes=5))]
out_of_line = pytest.mark.parametrize(("name", "fields"), OUT_OF_LINE)


@given(records())
def test_record_fields_match_stored_values(fields):
    job = record_of(fields, lambda _: b"aside")
    assert {name: getattr(job, name) for name in PLAIN_FIELDS} == {name: getattr(fields, name) for name in PLAIN_FIELDS}
    assert str(job.replaced_by) == str(fields.replaced_by)
    assert job.cost == (1 if fields.cost is None else fields.cost)
    assert dict(job.headers) == dict(zip(*[iter(fields.headers or ())] * 2, strict=True))
    assert (job.scope, job.job_id) == (ACME, UUID(bytes=fields.job_id))
    assert job.payload == (b"aside" if fields.payload is None else fields.payload)
    assert job.progress == (None if fields.progress is None else fields.progress / 1_000_000)
    is_held = fields.state == JobState.PENDING and fields.waits_for is not None
    assert (job.is_held, job.has_dependents) == (is_held, fields.has_dependents is not None)
    assert job.not_before == (fields.held_not_before if is_held else fields.not_before)
    policy_names = {None: None, 0: "hold", 1: "cancel", 2: "proceed"}
    assert job.dependency_policy == policy_names.get(fields.dependency_policy, str(fields.dependency_policy))
    for name in ("depends_on", "waits_for"):
        assert b"".join(job_id.bytes for job_id in getattr(job, name)) == (getattr(fields, name) or b"")
    expected_result = b"aside" if fields.result is None else fields.result
    assert job.result == (None if fields.result_bytes is None else expected_result)
    assert type(job.state) is JobState


@pytest.mark.quick
@out_of_line
def test_out_of_line_value_is_loaded_lazily_once(name, fields):
    loaded_ids = []
    job = record_of(fields, lambda job_id: loaded_ids.append(job_id) or b"aside")
    assert loaded_ids == []
    assert getattr(job, f"{name}_bytes") == 5
    assert getattr(job, name) == getattr(job, name) == b"aside"
    assert loaded_ids == [JOB_ID]


@pytest.mark.quick
@out_of_line
def test_load_error_propagates_and_is_not_cached(name, fields):
    responses = iter([StorageError("closed"), b"aside"])

    def load(_: bytes) -> bytes:
        response = next(responses)
        if isinstance(response, Exception):
            raise response
        return response

    job = record_of(fields, load)
    with pytest.raises(StorageError, match="closed"):
        getattr(job, name)
    assert getattr(job, name) == b"aside"


@pytest.mark.quick
@out_of_line
def test_out_of_line_value_without_source_raises(name, fields):
    with pytest.raises(StorageError, match=name):
        getattr(record_of(fields), name)


@pytest.mark.quick
def test_inline_value_is_not_loaded_from_store():
    job = record_of(fresh(payload=b"", result=b"", result_bytes=0), lambda _: pytest.fail("unexpected load"))
    assert (job.payload, job.result) == (b"", b"")
    assert record_of(fresh(), lambda _: pytest.fail("unexpected load")).result is None


@pytest.mark.quick
@pytest.mark.parametrize(
    "change", [{"state": JobState.COMPLETED}, {"priority": 1}, {"created_at": NOW + 1}, {"job_id": bytes(16)}], ids=repr
)
def test_record_rejects_mismatched_key(change):
    with pytest.raises(CorruptRecord):
        JobRecord(record_of(fresh(**change)).key, encode_record(fresh()))


@pytest.mark.quick
@pytest.mark.parametrize("size", [0, 57, 59])
def test_record_rejects_wrong_key_length(size):
    with pytest.raises(CorruptRecord):
        JobRecord(record_of(fresh()).key.ljust(59, b"x")[:size], encode_record(fresh()))


@pytest.mark.quick
def test_record_rejects_newer_version():
    with pytest.raises(UnsupportedVersion):
        JobRecord(record_of(fresh()).key, b"\x02" + encode_record(fresh())[1:])


@pytest.mark.quick
@pytest.mark.parametrize("arguments", [(), (b"",), (None, b""), (b"", None), (bytearray(58), b""), ("", "")])
def test_record_rejects_wrong_argument_types(arguments):
    with pytest.raises(TypeError):
        JobRecord(*arguments)


@pytest.mark.quick
def test_record_equality_compares_key_and_value():
    job = record_of(fresh())
    assert job == record_of(fresh())
    assert hash(job) == hash(record_of(fresh()))
    assert job != record_of(fresh(payload=b"other"))
    assert job != JobRecord(encode_key(bytes(32), *_key_parts()), job.value)
    assert job != (job.key, job.value)
    assert len({job, record_of(fresh()), record_of(leased())}) == 2


def _key_parts() -> tuple[int, int, int, bytes]:
    return fresh().state, fresh().priority, fresh().created_at, fresh().job_id


FIELDS = [
    *sorted(PLAIN_FIELDS | CONVERTED_FIELDS - {"held_not_before", "extra"}),
    "scope",
    "key",
    "value",
    "last_error",
]


@pytest.mark.parametrize("name", [*FIELDS, "new"])
def test_record_attributes_are_read_only(name):
    with pytest.raises(AttributeError):
        setattr(record_of(fresh()), name, 1)


@pytest.mark.quick
def test_record_rejects_second_init():
    job = record_of(fresh())
    for arguments in ((b"other", b"bytes"), (job.key, encode_record(fresh(payload=b"other")))):
        with pytest.raises(TypeError, match="already initialized"):
            job.__init__(*arguments)
    assert job == record_of(fresh())


@pytest.mark.parametrize("name", FIELDS)
def test_uninitialized_record_rejects_field_access(name):
    with pytest.raises(TypeError, match="not initialized; use a record returned by a queue"):
        getattr(JobRecord.__new__(JobRecord), name)


@pytest.mark.quick
def test_init_can_be_retried_after_failure():
    job = JobRecord.__new__(JobRecord)
    with pytest.raises(CorruptRecord):
        job.__init__(record_of(fresh()).key, b"\x01")
    job.__init__(record_of(fresh()).key, encode_record(fresh()))
    assert job == record_of(fresh())


@pytest.mark.quick
def test_record_cannot_be_pickled_copied_or_subclassed():
    for attempt in (pickle.dumps, copy.copy, copy.deepcopy):
        with pytest.raises(TypeError):
            attempt(record_of(fresh()))
    with pytest.raises(TypeError):
        type("Other", (JobRecord,), {})


@pytest.mark.quick
def test_record_repr_is_short_and_omits_payload():
    job = record_of(leased(attempts=2, payload=b"secret"))
    assert repr(job) == f"<JobRecord {UUID(bytes=JOB_ID)} embed leased attempts=2>"
    assert "\x1b" not in repr(record_of(fresh(kind="\x1b[2J")))


@pytest.mark.quick
@pytest.mark.parametrize(
    ("events", "error"),
    [
        ((), None),
        ((JobEvent(1, "enqueued"), JobEvent(2, "stats", "fine")), None),
        ((JobEvent(1, "failed", "boom"), JobEvent(2, "leased", "w1")), "boom"),
        ((JobEvent(1, "failed", "boom"), JobEvent(2, "dead", "worse")), "worse"),
        ((JobEvent(1, "dead", "boom"), JobEvent(2, "retried")), None),
        ((JobEvent(1, "dead", "boom"), JobEvent(2, "retried"), JobEvent(3, "failed", "again")), "again"),
        ((JobEvent(1, "failed", "boom"), JobEvent(2, "reaped", "w1")), "lease of w1 expired"),
        ((JobEvent(1, "failed"),), None),
    ],
)
def test_last_error_comes_from_latest_failure(events, error):
    assert record_of(fresh(events=events)).last_error == error


def test_codec_imports_no_other_modules():
    program = (
        "import sys, importlib.util as u\n"
        "before = set(sys.modules)\n"
        f"spec = u.spec_from_file_location({_codec.__name__!r}, {_codec.__file__!r})\n"
        "spec.loader.exec_module(u.module_from_spec(spec))\n"
        "print(*sorted(set(sys.modules) - before))"
    )
    run = subprocess.run([sys.executable, "-I", "-c", program], capture_output=True, text=True, check=True)
    loaded = {name for name in run.stdout.split() if not name.startswith(("_cython_", "cython_runtime"))}
    # Cython 3.2 imports zlib to decompress its string constants.
    assert loaded <= {"zlib", "_codec", "telha_queue._internal._codec"}
