"""The packed encoding of new jobs."""

from __future__ import annotations

from telha_queue import JobSpec
from telha_queue._internal._facade import new_jobs
from telha_queue._internal._wire import pack_new_jobs, unpack_new_jobs


def test_unpacked_specs_compare_and_hash_like_the_originals():
    specs = [JobSpec("embed", b"a"), JobSpec("mail", b"b", priority=3, idempotency_key="k")]
    unpacked = unpack_new_jobs(pack_new_jobs(new_jobs(specs, 100, 0, False)), JobSpec(""))
    assert unpacked == specs
    assert list(map(hash, unpacked)) == list(map(hash, specs))
