"""Starts Python processes that run this copy of the package, isolated from the application."""

from __future__ import annotations

import os
import posix
import re
import signal
import sys
from contextlib import suppress
from functools import partial

from telha_queue._internal.descriptors import Descriptor
from telha_queue._internal.platform import IS_LINUX
from telha_queue._internal.process import pidfd_open
from telha_queue.errors import ConfigError, StorageError

# Resolved now, because a deployment may later point a symbolic link at another release.
BOOTSTRAP = os.path.join(os.path.realpath(os.path.dirname(__file__)), "_bootstrap.py")
_KEPT_VARIABLES = ("LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH", "PYTHONHOME", "PYTHONPLATLIBDIR", "PYTHONPYCACHEPREFIX")
"""What the interpreter and the extension modules may need in order to load."""
_SANITIZER_VARIABLES = ("ASAN_OPTIONS", "LSAN_OPTIONS", "TSAN_OPTIONS", "UBSAN_OPTIONS", "PYTHONMALLOC", "LD_PRELOAD")
_SANITIZER_RUNTIME = re.compile(r"lib(clang_rt\.)?(a|t|ub)san\b")
_P_PIDFD = 3  # like `os.pidfd_open`, `os.P_PIDFD` may be missing

_adopted: list[Descriptor] = []  # pidfds


def python_command(module: str, *arguments: str, detaches: bool = False) -> tuple[list[str], dict[str, str]]:
    """Return the command line and environment that run `module.main(*arguments)`. Raises ConfigError.

    The process can import only the standard library and this package, and its file names are UTF-8.
    """
    options = ["-PSB" if sys.dont_write_bytecode else "-PS", "-Xutf8"]
    variables = os.environ.copy()
    is_sanitized = _SANITIZER_RUNTIME.search(variables.get("LD_PRELOAD", ""))  # such a build needs its runtime
    kept = _KEPT_VARIABLES + _SANITIZER_VARIABLES if is_sanitized else _KEPT_VARIABLES
    environment = {name: variables[name] for name in kept if name in variables}
    if flag := getattr(sys, "_telha_bootstrap_flag", None):  # frozen, with the hook in pyinstaller/rthooks
        program = [sys.executable, flag]
        environment |= {"LC_ALL": "C.UTF-8", "TMPDIR": variables.get("TMPDIR", "/tmp")}  # --onefile unpacks there
    else:
        program = [_interpreter(), *options, BOOTSTRAP]
    return [*program, *(["--detach"] if detaches else []), module, *arguments], environment


def start_detached(module: str, argument: str, stdin: int, output: int) -> int:
    """Run `module.main(argument)` in a new session, with all signals blocked and only the given standard streams.

    Returns the pid of an intermediate process, which exits when the detached one does or when the socket `output` is
    shut down in both directions; pass it to `wait`. Raises ConfigError or StorageError.
    """
    _reap_adopted()
    command, environment = python_command(module, argument, detaches=True)
    streams = [(os.POSIX_SPAWN_DUP2, source, target) for target, source in enumerate((stdin, output, output))]
    # gevent's versions in `os` and `subprocess` work only in the main thread, and its Popen runs fork handlers.
    start = partial(posix.posix_spawn, command[0], file_actions=streams, setsigmask=signal.valid_signals())
    try:
        # While it is in the application's process group, stopping that group would block every client.
        with suppress(NotImplementedError):  # Python built for glibc before 2.26
            return start(command, environment, setsid=True)
        return start(command, environment)
    except OSError as error:
        raise StorageError(f"cannot start {command[0]} for {argument}: {error.strerror}") from None


def wait(pid: int) -> int:
    """Wait for an intermediate process, and return the return code that it passes on; 0 if that is unknown."""
    try:
        code = os.waitstatus_to_exitcode(posix.waitpid(pid, 0)[1])
    except ChildProcessError:  # the application has reaped it
        return 0
    return 128 - code if 128 < code < 128 + signal.NSIG else code


def reap_later(pid: int) -> None:
    """Have a later `start_detached` reap a detached process, if this process adopted it as a container's PID 1 does."""
    with suppress(OSError, ImportError):  # not a child, or no pidfd support
        if IS_LINUX and os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG) is None:
            _adopted.append(Descriptor(pidfd_open(pid)))


def _reap_adopted() -> None:
    for _ in range(len(_adopted)):
        try:
            pidfd = _adopted.pop(0)
        except IndexError:  # another thread took it
            return
        try:
            if os.waitid(_P_PIDFD, pidfd.fileno(), os.WEXITED | os.WNOHANG) is None:
                _adopted.append(pidfd)
                continue
        except ChildProcessError:  # the application has reaped it
            pass
        except OSError:  # no longer a pidfd; before Linux 6.9, one has the same inode as an eventfd or epoll
            pidfd.forget()
        pidfd.close()


def _interpreter() -> str:
    """Find this version of Python. Under uWSGI or mod_wsgi, `sys.executable` is the web server or another Python."""
    name = f"python{sys.version_info.major}.{sys.version_info.minor}{sys.abiflags}"
    candidates = [os.path.join(prefix, "bin", name) for prefix in (sys.exec_prefix, sys.base_exec_prefix)]
    if os.path.basename(sys.executable or "").startswith("python"):
        candidates.append(sys.executable)
    found = next((path for path in candidates if os.access(path, os.X_OK)), None)
    if found is None or not os.path.isfile(BOOTSTRAP):
        raise ConfigError(
            f"shared=True starts a Python process, but {BOOTSTRAP if found else candidates[0]} is missing; "
            "install it, or start telha serve first"
        )
    return found
