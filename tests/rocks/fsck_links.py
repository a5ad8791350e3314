"""Damages to what a store knows of jobs that wait for others. As in fsck_cases.py, to the same store."""

from __future__ import annotations

from fsck_cases import UNKNOWN_ID, with_record


def link_row(dependency, job_id):
    return b"\1" + dependency.job_id.bytes + job_id


LINK_CASES = {
    "link gone": (
        lambda ldb, j: ldb.delete("links", link_row(j[1], j[6].job_id.bytes)),
        ["link_missing"],
        ["link_missing"],
    ),
    "link of nobody": (
        lambda ldb, j: ldb.put("links", link_row(j[0], UNKNOWN_ID), b""),
        ["link_orphan"],
        ["link_orphan"],
    ),
    "link to another": (
        lambda ldb, j: ldb.put("links", link_row(j[0], j[6].job_id.bytes), b""),
        ["link_orphan"],
        ["link_orphan"],
    ),
    "link of no kind": (lambda ldb, j: ldb.put("links", b"x", b""), ["link_orphan"], ["link_orphan"]),
    "wait for a job that does not know": (
        lambda ldb, j: ldb.put("jobs", j[1].key, with_record(j[1], has_dependents=None)),
        ["wait_lost"],
        ["wait_lost"],
    ),
}
