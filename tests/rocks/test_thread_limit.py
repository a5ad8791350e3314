"""A process that cannot create threads gets a StorageError, and can open the queue once it can."""

from __future__ import annotations

import pytest

pytestmark = pytest.mark.quick


@pytest.mark.linux(tool="pthread_setattr_default_np")
def test_open_and_reopen_raise_when_no_thread_can_start(run_child):
    lines = run_child(
        """
import ctypes
libc, attributes = ctypes.CDLL(None), ctypes.create_string_buffer(128)
libc.pthread_attr_init(attributes)
def set_stack_bytes(size):
    libc.pthread_attr_setstacksize(attributes, ctypes.c_size_t(size))
    libc.pthread_setattr_default_np(attributes)
def fail_then_retry(call):
    set_stack_bytes(1 << 60)
    try:
        call()
    except StorageError as error:
        emit("cannot start a storage thread" in str(error))
    set_stack_bytes(8 << 20)
    return call()
with fail_then_retry(lambda: Queue.open(PATH)) as queue:
    queue.enqueue(ACME, "x")
    fail_then_retry(queue.reopen)
with fail_then_retry(lambda: Queue.open(PATH)) as queue:
    emit(queue.counts()[JobState.PENDING])
"""
    )
    assert lines == ["True", "True", "True", "1"]
