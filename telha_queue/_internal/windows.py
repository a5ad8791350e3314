"""What Windows needs beyond the standard library. Only Windows can import this module."""

from __future__ import annotations

import ctypes
import selectors
import struct
import sys
from collections.abc import Iterable
from ctypes import byref, c_void_p
from select import select

assert sys.platform == "win32"  # type checkers skip the rest on other platforms

_kernel32, _advapi32 = (ctypes.WinDLL(name) for name in ("kernel32", "advapi32"))
_kernel32.CreateJobObjectW.restype = c_void_p
_EXTENDED_LIMIT_INFORMATION, _BREAKAWAY_OK, _KILL_ON_JOB_CLOSE = 9, 0x800, 0x2000
_SE_FILE_OBJECT = _OWNER_SECURITY_INFORMATION = _TOKEN_USER = 1
_PROCESS_TOKEN = c_void_p(-4)
_LOCAL_SYSTEM_SID, _ADMINISTRATORS_SID = 22, 26
_FD_SETSIZE = 512
_POLL_SECS = 0.01


class JobObject:
    """Kills a process and its later descendants on `close`, or when the calling process ends.

    It has no effect if the process has exited, or if a sandbox forbids it.
    """

    def __init__(self, process_handle: int) -> None:
        self._handle = c_void_p(_kernel32.CreateJobObjectW(None, None))
        limits = struct.pack("16xI124x", _KILL_ON_JOB_CLOSE | _BREAKAWAY_OK)  # only LimitFlags, in the 64-bit layout
        _kernel32.SetInformationJobObject(self._handle, _EXTENDED_LIMIT_INFORMATION, limits, len(limits))
        _kernel32.AssignProcessToJobObject(self._handle, c_void_p(process_handle))

    def close(self) -> None:
        """Call only once."""
        _kernel32.CloseHandle(self._handle)


def has_trusted_owner(path: str) -> bool:
    """Return whether a file belongs to this user, the administrators or the system."""
    owner, descriptor, size = c_void_p(), c_void_p(), ctypes.c_ulong()
    user = (c_void_p * 16)()  # a TOKEN_USER, which starts with a pointer to the SID that follows it
    _advapi32.GetTokenInformation(_PROCESS_TOKEN, _TOKEN_USER, user, ctypes.sizeof(user), byref(size))
    wanted = _SE_FILE_OBJECT, _OWNER_SECURITY_INFORMATION
    _advapi32.GetNamedSecurityInfoW(path, *wanted, byref(owner), None, None, None, byref(descriptor))
    try:
        if not (owner.value and user[0]):
            return False
        is_own = _advapi32.EqualSid(owner, c_void_p(user[0]))
        trusted = _LOCAL_SYSTEM_SID, _ADMINISTRATORS_SID
        return bool(is_own) or any(_advapi32.IsWellKnownSid(owner, each) for each in trusted)
    finally:
        _kernel32.LocalFree(descriptor)


class UnboundedSelector(selectors.SelectSelector):
    """Polls the sockets in groups when there are more than `select` accepts."""

    def _select(
        self, readers: Iterable[int], writers: Iterable[int], _: object, timeout_secs: float | None = None
    ) -> tuple[list[int], list[int], list[int]]:
        readers, writers, readable, writable = list(readers), list(writers), list[int](), list[int]()
        starts = range(0, max(len(readers), len(writers)), _FD_SETSIZE)
        if len(starts) > 1:
            timeout_secs = _POLL_SECS if timeout_secs is None else min(timeout_secs, _POLL_SECS)
        for start in starts:
            group = slice(start, start + _FD_SETSIZE)
            may_wait = start == starts[-1] and not (readable or writable)
            ready = select(readers[group], writers[group], writers[group], timeout_secs if may_wait else 0)
            readable += ready[0]
            writable += ready[1] + ready[2]
        return readable, writable, []
