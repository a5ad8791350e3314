"""fsck finds each violation of an invariant in docs/internals/format.md and repairs it where possible."""

from __future__ import annotations

import threading

import pytest
from fsck_cases import ACME, CASES, GLOBEX, LARGE_VALUE, OS_CONFIG, UNKNOWN_ID, populate, with_record

from telha_queue.errors import StorageError, StoreClosed
from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.reports import FindingKind, FsckReport


def finding_kinds(counts):
    return sorted(kind.value for kind, count in counts.items() for _ in range(count))


@pytest.mark.parametrize(("corrupt", "found", "repaired"), CASES.values(), ids=CASES)
def test_corruption_is_reported_and_repaired(path, clock, ldb, corrupt, found, repaired):
    jobs = populate(path, clock)
    original_rows = ldb.rows("jobs")
    corrupt(ldb, jobs)
    corrupted_rows = ldb.rows("jobs")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        report = queue.fsck()
        assert finding_kinds(report.found) == sorted(found)
        assert report.repaired == {}
        assert not report.is_clean
        assert [finding.kind.value for finding in report.findings] == found
        assert queue.fsck() == report
        repair_report = queue.fsck(repair=True)
        assert repair_report.found == report.found
        assert finding_kinds(repair_report.repaired) == repaired
        assert finding_kinds(queue.fsck().found) == sorted(set(found) - set(repaired))
        if repair_report.is_clean:
            assert queue.fsck() == FsckReport(report.jobs, {}, {})
    assert ldb.rows("jobs") == corrupted_rows
    if corrupted_rows == original_rows and repair_report.is_clean:
        with Queue.open(path, OS_CONFIG, clock) as queue:
            assert [queue.find(job.job_id).value for job in jobs] == [job.value for job in jobs]
            assert queue.enqueue(ACME, "a", idempotency_key="k0").job_id == jobs[0].job_id
            assert [queue.find(job.job_id).payload for job in jobs] == [
                b"",
                LARGE_VALUE,
                b"",
                LARGE_VALUE,
                b"",
                b"",
                b"",
            ]


@pytest.mark.quick
def test_every_finding_kind_has_a_case():
    covered_kinds = {kind for _, found, _ in CASES.values() for kind in found}
    assert covered_kinds | {"job_time", "floor_wrong", "count_wrong"} == {kind.value for kind in FindingKind}


def test_intact_store_is_clean(path, clock, ldb):
    jobs = populate(path, clock)
    before = ldb.all_rows()
    with Queue.open(path, OS_CONFIG, clock) as queue:
        for repair in (False, True):
            assert queue.fsck(repair=repair) == FsckReport(len(jobs), {}, {})
    assert ldb.all_rows() == before


def test_id_timestamp_mismatch_is_reported(path, clock, ldb):
    [first, *_] = jobs = populate(path, clock)
    key = first.key[:42] + UNKNOWN_ID
    ldb.put("jobs", key, with_record(first, job_id=UNKNOWN_ID, idempotency_key=None))
    ldb.put("ids", UNKNOWN_ID, ACME.key + first.key[33:42])
    with Queue.open(path, OS_CONFIG, clock) as queue:
        report = queue.fsck(repair=True)
        assert (report.jobs, finding_kinds(report.found), report.repaired) == (len(jobs) + 1, ["job_time"], {})


@pytest.mark.parametrize("column_family", ["ids", "payloads", "results", "idempotency"])
def test_repair_keeps_orphans_while_a_job_key_is_corrupt(path, clock, ldb, column_family):
    jobs = populate(path, clock)
    ldb.delete("jobs", jobs[3].key)
    ldb.put("jobs", jobs[3].key + b"?", jobs[3].value)
    before = ldb.all_rows()
    with Queue.open(path, OS_CONFIG, clock) as queue:
        report = queue.fsck(repair=True)
        assert finding_kinds(report.found) == ["id_orphan", "job_key", "key_orphan", "payload_orphan", "result_orphan"]
        assert report.repaired == {}
        assert {finding.job_id for finding in report.findings} == {None, jobs[3].job_id}
    assert ldb.rows(column_family) == before[column_family]


def test_repair_removes_index_rows_of_missing_job(path, clock, ldb):
    jobs = populate(path, clock)
    ldb.delete("jobs", jobs[3].key)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        report = queue.fsck(repair=True)
        assert finding_kinds(report.repaired) == ["id_orphan", "key_orphan", "payload_orphan", "result_orphan"]
        assert report.is_clean
        assert {finding.job_id for finding in report.findings} == {jobs[3].job_id}
        assert queue.fsck() == FsckReport(len(jobs) - 1, {}, {})
        assert queue.enqueue(GLOBEX, "d", idempotency_key="k3").job_id not in {job.job_id for job in jobs}


def test_repair_keeps_index_rows_of_corrupt_record(path, clock, ldb):
    jobs = populate(path, clock)
    ldb.put("jobs", jobs[3].key, jobs[3].value[:9])
    before = ldb.all_rows()
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert finding_kinds(queue.fsck(repair=True).found) == ["job_record"]
    assert ldb.all_rows() == before


def test_findings_beyond_memory_limit_are_counted_and_repaired(path, clock, ldb):
    jobs = 66_000
    with Queue.open(path, OS_CONFIG, clock) as queue:
        for number in range(0, jobs, 1000):
            specs = [JobSpec("x", idempotency_key=str(number + i)) for i in range(1000)]
            queue.enqueue_many(ACME, specs, atomic=True)
    ldb._run("ids", "deleterange", "0x00", "0xff")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        report = queue.fsck()
        assert (report.found, report.is_partial) == ({FindingKind.ID_MISSING: jobs}, True)
        assert len(report.findings) == 1000
        repair_report = queue.fsck(repair=True)
        assert repair_report.repaired == {FindingKind.ID_MISSING: jobs}
        assert queue.fsck() == FsckReport(jobs, {}, {})


def test_close_interrupts_fsck(path, run_concurrently):
    queue = Queue.open(path, OS_CONFIG)
    for number in range(30):
        queue.enqueue_many(ACME, [JobSpec("x", idempotency_key=f"{number} {i}") for i in range(1000)])
    checks = 0

    def check():
        nonlocal checks
        while True:
            try:
                assert queue.fsck(repair=True).is_clean
            except StoreClosed:
                return
            checks += 1
            started.set()

    started = threading.Event()
    run_concurrently(check, check, lambda: started.wait(20) and queue.close())
    assert checks


def test_fsck_restarts_after_reopen(path, run_concurrently):
    with Queue.open(path, OS_CONFIG) as queue:
        for number in range(10):
            queue.enqueue_many(ACME, [JobSpec("x", idempotency_key=f"{number} {i}") for i in range(1000)])
        checks = run_concurrently(
            lambda: [queue.fsck(repair=True) for _ in range(6)],
            lambda: [queue.fsck() for _ in range(6)],
            lambda: [queue.reopen() for _ in range(6)],
        )[:2]
        assert {report.jobs for reports in checks for report in reports} == {10_000}
        assert all(report.is_clean for reports in checks for report in reports)


def test_fsck_fails_after_too_many_restarts(path, run_concurrently):
    fsck_failed = threading.Event()

    def check():
        try:
            while True:  # a run may finish between two reopens
                assert queue.fsck(repair=True).is_clean
        except StorageError as error:
            fsck_failed.set()
            return str(error), error.outcome

    def reopen():
        while not fsck_failed.is_set():
            queue.reopen()

    with Queue.open(path, OS_CONFIG) as queue:
        for number in range(10):
            queue.enqueue_many(ACME, [JobSpec("x", idempotency_key=f"{number} {i}") for i in range(1000)])
        (message, outcome), _ = run_concurrently(check, reopen)
        assert "restarted 8 times because the store kept being reopened" in message
        assert outcome == "none"
        assert queue.fsck() == FsckReport(10_000, {}, {})


def test_fsck_is_consistent_with_concurrent_workers(path, run_concurrently):
    stop = threading.Event()

    def work(number):
        for i in range(300):
            queue.enqueue(ACME, "x", LARGE_VALUE if i % 7 == 0 else b"", idempotency_key=f"{number} {i}")
            lease = queue.lease_next(ACME, worker_id="w")
            queue.complete(lease) if i % 3 else queue.release(lease)
        stop.set()

    def check():
        reports = []
        while not stop.is_set():
            reports.append(queue.fsck(repair=len(reports) % 2 == 1))
        return reports

    with Queue.open(path, OS_CONFIG) as queue:
        *_, reports = run_concurrently(lambda: work(1), lambda: work(2), check)
        assert reports
        assert all(report.is_clean and not report.found for report in reports)
        assert queue.fsck() == FsckReport(600, {}, {})
