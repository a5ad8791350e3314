"""What a background owner inherits from the client that starts it: limits, priority and a control group.

The owner sheds what it is allowed to. For the rest, it gives way to an owner that another client starts.
"""

from __future__ import annotations

import os
import resource
from contextlib import suppress
from pathlib import Path

Allowances = dict[str, int]
"""What a process cannot improve without privileges. A higher value is better."""

_UNLIMITED = 2**63 - 1
_LIMITS = {
    **dict.fromkeys(("RLIMIT_AS", "RLIMIT_CPU", "RLIMIT_DATA", "RLIMIT_FSIZE"), _UNLIMITED),
    **dict.fromkeys(("RLIMIT_NOFILE", "RLIMIT_NPROC"), 4096),  # ordinary sessions and services differ above this
}
"""Each limit, and the value above which it makes no difference."""
_SYS_IOPRIO_SET = {"x86_64": 251, "aarch64": 30}
_IOPRIO_WHO_PROCESS = 1
_CGROUP_MOUNT = "/sys/fs/cgroup"
_CGROUP_LIST = "/proc/self/cgroup"


def reset_resources() -> None:
    """Lift this process's limits and restore the default priorities, as far as permitted. Call before any thread."""
    os.umask(0o077)
    for name in _LIMITS:
        number = getattr(resource, name)
        for limit in (resource.getrlimit(number)[1], resource.RLIM_INFINITY):
            with suppress(OSError, ValueError):
                resource.setrlimit(number, (limit, limit))
    with suppress(OSError):
        os.setpriority(os.PRIO_PROCESS, 0, 0)
    with suppress(OSError):
        os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))
    with suppress(OSError):  # not every CPU, because the machine may isolate some
        os.sched_setaffinity(0, os.sched_getaffinity(1))
    with suppress(OSError):
        oom_adjustment = Path("/proc/self/oom_score_adj")
        if int(oom_adjustment.read_text()) > 0:
            oom_adjustment.write_text("0")
    with suppress(ImportError, KeyError, OSError):
        import ctypes

        arguments = _SYS_IOPRIO_SET[os.uname().machine], _IOPRIO_WHO_PROCESS, 0, 0  # this process, the default class
        ctypes.CDLL(None).syscall(*map(ctypes.c_long, arguments))


def allowances() -> Allowances:
    """Return the calling thread's priority and hard limits. An owner that it starts has at least these."""
    result = {"priority": -max(os.getpriority(os.PRIO_PROCESS, 0), 0)}
    with suppress(OSError):  # not implemented by musl
        if os.sched_getscheduler(0) & ~os.SCHED_RESET_ON_FORK == os.SCHED_IDLE:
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
                return members.read(64) == b"%d\n" % os.getpid()
        return False
