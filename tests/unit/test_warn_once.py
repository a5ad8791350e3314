"""Warnings that are logged once per subject."""

import logging

import pytest

from telha_queue._internal.warn_once import MAX_SUBJECTS, WarnOnce

pytestmark = pytest.mark.quick

log = logging.getLogger("telha_queue")


def test_each_subject_is_logged_once(caplog):
    warnings = WarnOnce(log)
    for kind in ("a", "b", "a", "b"):
        warnings.warn(kind, "task %r is slow", kind)
    assert caplog.messages == ["task 'a' is slow", "task 'b' is slow"]
    assert not warnings.is_due("a")
    assert warnings.is_due("c")
    assert WarnOnce(log).is_due("a")


def test_the_number_of_subjects_is_bounded(caplog):
    warnings = WarnOnce(log)
    for number in range(MAX_SUBJECTS + 10):
        warnings.warn(number, "slow")
    assert len(caplog.messages) == MAX_SUBJECTS
