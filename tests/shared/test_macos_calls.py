"""The calls that only macOS runs, against fakes with the numbers and layouts of its headers."""

import fcntl
import os
from ctypes import Structure, c_int32, c_int64, c_short, c_uint32
from types import SimpleNamespace

import pytest

from telha_queue._internal import platform

pytestmark = pytest.mark.quick

F_GETPATH, F_OFD_SETLK, F_OFD_GETLK = 50, 90, 92  # <sys/fcntl.h>
F_RDLCK, F_WRLCK = 1, 3
SOL_LOCAL, LOCAL_PEERCRED, LOCAL_PEERPID = 0, 1, 2  # <sys/un.h>
MAXPATHLEN = 1024  # <sys/param.h>


class Flock(Structure):  # <sys/fcntl.h>
    _fields_ = ("start", c_int64), ("len", c_int64), ("pid", c_int32), ("type", c_short), ("whence", c_short)


class Xucred(Structure):  # <sys/ucred.h>
    _fields_ = ("version", c_uint32), ("uid", c_uint32), ("ngroups", c_short), ("groups", c_uint32 * 16)


@pytest.fixture(autouse=True)
def darwin(monkeypatch):
    monkeypatch.setattr(platform, "sys", SimpleNamespace(platform="darwin"))


def test_peer():
    def getsockopt(level, option, size=None):
        values = {LOCAL_PEERCRED: Xucred(uid=2**32 - 2, ngroups=1, groups=(20,)), LOCAL_PEERPID: c_int32(4321)}
        assert level == SOL_LOCAL
        return bytes(values[option])[:size] if size else c_int32.from_buffer(values[option]).value

    assert platform.peer_of(SimpleNamespace(getsockopt=getsockopt)) == (4321, 2**32 - 2)


def test_lock(monkeypatch):
    calls, conflict = [], bytes(Flock(start=4, len=9, pid=-1, type=F_RDLCK))
    monkeypatch.setattr(fcntl, "fcntl", lambda *arguments: calls.append(arguments) or conflict)
    platform.lock_range(7, F_WRLCK, 5, 2)
    assert platform.lock_range(7, F_WRLCK, 5, 2, is_test=True) == F_RDLCK
    request = bytes(Flock(start=5, len=2, type=F_WRLCK, whence=os.SEEK_SET))
    assert calls == [(7, F_OFD_SETLK, request), (7, F_OFD_GETLK, request)]


def test_path(monkeypatch):
    def get_path(fd, command, buffer):
        assert (fd, command, len(buffer)) == (7, F_GETPATH, MAXPATHLEN)
        return "/private/cópia".encode().ljust(MAXPATHLEN, b"\0")

    monkeypatch.setattr(fcntl, "F_GETPATH", F_GETPATH, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", get_path)
    assert platform.path_of(7) == "/private/cópia"
