"""The packed encodings of new jobs."""

from __future__ import annotations

import pytest

from telha_queue import JobSpec
from telha_queue._internal import _channel
from telha_queue._internal._facade import NewJob, new_jobs
from telha_queue._internal._wire import pack_new_jobs, unpack_new_jobs

pytestmark = pytest.mark.quick


def test_unpacked_specs_compare_and_hash_like_the_originals():
    specs = [JobSpec("embed", b"a"), JobSpec("mail", b"b", priority=3, idempotency_key="k")]
    specs += [JobSpec("embed", b"c", idempotency_key="l", cost=10**12), JobSpec("embed", cost=0), JobSpec("embed")]
    unpacked = unpack_new_jobs(pack_new_jobs(new_jobs(specs, 100, 0, False)), JobSpec(""))
    assert unpacked == specs
    assert list(map(hash, unpacked)) == list(map(hash, specs))


def test_cost_is_packed_only_if_set_and_looks_truncated_to_an_earlier_release():
    plain, costly = (pack_new_jobs([NewJob("k", b"p", 7, None, None, None, cost=cost)]) for cost in (1, 5))
    assert plain == b"\x07\x01\x00" + b"\x01\0\0\0" + b"kp"
    assert costly == b"\x07\x01\x00" + b"\x01\0\0\x80" + (5).to_bytes(8, "little") + b"kp"
    for size in range(1, len(costly)):
        with pytest.raises(ValueError, match="truncated"):
            unpack_new_jobs(costly[:size], JobSpec(""))


@pytest.mark.parametrize(
    ("group", "cost", "tag"), [(None, 1, b"J"), ("g", 1, b"G"), (None, 0, b"C"), ("g", 10**12, b"C")]
)
def test_shared_protocol_has_a_compact_form_for_a_cost(group, cost, tag):
    encoded = _channel.encode(NewJob("k", b"p", 7, None, "key", None, group=group, cost=cost))
    job = _channel.decode(encoded)
    assert encoded[:1] == tag
    assert (job.kind, job.payload, job.idempotency_key, job.group, job.cost) == ("k", b"p", "key", group, cost)


@pytest.mark.parametrize("options", [{"cost": -1}, {"cost": 10**12 + 1}, {"max_wait_us": -1}])
def test_new_job_rejects_numbers_that_cannot_be_stored(options):
    with pytest.raises(ValueError, match="cost must be from 0"):
        NewJob("k", b"", 0, None, None, None, **options)
