"""What a background owner inherits from the client that starts it: limits, priority and a control group.

The owner sheds what it is allowed to. For the rest, it gives way to an owner that another client starts.
"""

from __future__ import annotations

import os
import resource
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from telha_queue._internal.platform import IS_LINUX

Allowances = dict[str, int]
"""What a process cannot improve without privileges. A higher value is better."""

_UNLIMITED = 2**63 - 1
_LIMITS = {
    **dict.fromkeys(("RLIMIT_AS", "RLIMIT_CPU", "RLIMIT_DATA", "RLIMIT_FSIZE"), _UNLIMITED),
    **dict.fromkeys(("RLIMIT_NOFILE", "RLIMIT_NPROC"), 4096),  # ordinary sessions and services differ above this
}
"""Each limit, and the value above which it makes no difference."""
_MACOS_OPEN_MAX = 10240
"""The most descriptors that its `poll` accepts, although the hard limit is infinite."""
_SYS_IOPRIO = {"x86_64": (252, 251), "aarch64": (31, 30)}
"""The numbers of ioprio_get and ioprio_set."""
_DEFAULT_IO_PRIORITIES = (0, 4, 2 << 13 | 4)
"""How kernels report the default: no class, or the best-effort class at level 4."""
_IOPRIO_WHO_PROCESS = 1
_CGROUP_MOUNT = "/sys/fs/cgroup"
_CGROUP_LIST = "/proc/self/cgroup"


def reset_resources() -> None:
    """Lift this process's limits and restore the default priorities, as far as permitted. Call before any thread."""
    os.umask(0o077)
    for name, ample in _LIMITS.items():
        soft, hard = resource.getrlimit(number := getattr(resource, name))
        highest = min(hard, _MACOS_OPEN_MAX) if name == "RLIMIT_NOFILE" and not IS_LINUX else hard
        if soft != highest:
            _attempt(resource.setrlimit, number, (highest, hard))
        if hard != resource.RLIM_INFINITY and hard < ample:
            _attempt(resource.setrlimit, number, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
    with suppress(OSError):
        if os.getpriority(os.PRIO_PROCESS, 0):
            _attempt(os.setpriority, os.PRIO_PROCESS, 0, 0)
    if not IS_LINUX:
        return
    with suppress(OSError):
        if os.sched_getscheduler(0) != os.SCHED_OTHER:
            _attempt(os.sched_setscheduler, 0, os.SCHED_OTHER, os.sched_param(0))
    with suppress(OSError):  # not every CPU, because the machine may isolate some
        if (cpus := os.sched_getaffinity(1)) != os.sched_getaffinity(0):
            _attempt(os.sched_setaffinity, 0, cpus)
    with suppress(OSError):
        oom_adjustment = Path("/proc/self/oom_score_adj")
        if int(oom_adjustment.read_text()) > 0:
            oom_adjustment.write_text("0")
    with suppress(ImportError, KeyError, OSError):
        import ctypes

        ioprio_get, ioprio_set = map(ctypes.c_long, _SYS_IOPRIO[os.uname().machine])
        syscall, this_process = ctypes.CDLL(None).syscall, (ctypes.c_long(_IOPRIO_WHO_PROCESS), ctypes.c_long(0))
        if syscall(ioprio_get, *this_process) not in _DEFAULT_IO_PRIORITIES:
            _attempt(syscall, ioprio_set, *this_process, ctypes.c_long(0))


def _attempt(function: Callable[..., object], *arguments: object) -> None:
    """Make a system call that may be refused. A seccomp filter may kill the caller, so there a child tries it first."""
    with suppress(OSError, ValueError):
        if _has_seccomp_filter():
            if (child := os.fork()) == 0:
                try:
                    function(*arguments)
                finally:
                    os._exit(0)
            if os.waitpid(child, 0)[1]:
                return
        function(*arguments)


def _has_seccomp_filter() -> bool:
    with suppress(OSError):
        return b"\nSeccomp:\t2" in Path("/proc/self/status").read_bytes()
    return IS_LINUX  # possibly


def allowances() -> Allowances:
    """Return the calling thread's priority and hard limits. An owner that it starts has at least these."""
    result = {"priority": -max(os.getpriority(os.PRIO_PROCESS, 0), 0)}
    with suppress(OSError):  # not implemented by musl
        if IS_LINUX and os.sched_getscheduler(0) & ~os.SCHED_RESET_ON_FORK == os.SCHED_IDLE:
            result["priority"] = -20
    for name, ample in _LIMITS.items():
        _, limit = resource.getrlimit(getattr(resource, name))
        result[name] = ample if limit == resource.RLIM_INFINITY else min(limit, ample)
    return result


def is_less_restricted_than(other: Allowances) -> bool:
    """Return whether this thread exceeds one of the allowances and falls short of none.

    Without the second condition, two clients could keep replacing each other's owners.
    """
    if not other:
        return False
    differences = [value - other[name] for name, value in allowances().items() if name in other]
    return any(differences) and min(differences) >= 0


class ControlGroup:
    """The control group in which this process was started. A service manager stops a service by emptying its group."""

    def __init__(self) -> None:
        """Call while the starting client is alive."""
        self._members: Path | None = None
        with suppress(OSError, KeyError, ValueError):
            groups = dict(line.split(":", 2)[1:] for line in os.fsdecode(Path(_CGROUP_LIST).read_bytes()).splitlines())
            group = f"systemd/{groups['name=systemd']}" if "name=systemd" in groups else groups[""]  # version 1 or 2
            self._members = Path(f"{_CGROUP_MOUNT}/{group}/cgroup.procs")
        if self.is_deserted():  # it was given a group of its own, as its successor would be
            self._members = None

    def is_deserted(self) -> bool:
        """Return whether every other process has left the group. False if that is unknown."""
        if self._members is not None:
            with suppress(OSError), self._members.open("rb", buffering=0) as members:
                # The session's leader only watches this process start.
                return {*map(int, members.read(64).split()), os.getsid(0)} == {os.getpid(), os.getsid(0)}
        return False
