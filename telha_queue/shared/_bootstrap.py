"""Script that runs `main(ARGUMENT...)` of a module in this copy of the package: `[--detach] MODULE ARGUMENT...`.

The package is loaded by location. Adding its parent to `sys.path` would make the application's files importable.
"""

import os
import select
import signal
import sys
import time


def _detach() -> None:
    if os.getsid(0) != os.getpid():
        os.setsid()
    os.chdir("/")
    try:  # the limit may be a billion
        highest = max(map(int, os.listdir("/dev/fd" if sys.platform == "darwin" else "/proc/self/fd")))
    except OSError:
        highest = os.sysconf("SC_OPEN_MAX")
    os.closerange(3, highest + 1)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # if it is ignored, exit statuses are discarded
    if child := os.fork():  # init adopts the child, so the application never has to wait for it
        os._exit(_watch_startup(child))


def _watch_startup(child: int) -> int:
    """Return 0 once the socket on stdout is shut down. If the child exits first, return its status as a shell does."""
    os.close(0)
    hangup = select.poll()
    hangup.register(1, select.POLLOUT)  # for other events, macOS reports a hangup at the end of the request
    while not any(events & select.POLLHUP for _, events in hangup.poll(0)):
        time.sleep(0.01)
        pid, status = os.waitpid(child, os.WNOHANG)
        if pid:
            code = os.waitstatus_to_exitcode(status)
            return code if code >= 0 else 128 - code
    return 0


def _load_package() -> None:
    from importlib import util

    package = os.path.dirname(os.path.dirname(__file__))
    spec = util.spec_from_file_location("telha_queue", os.path.join(package, "__init__.py"))
    if spec is None or spec.loader is None:
        raise ImportError(f"{package} is not a package")
    sys.modules[spec.name] = util.module_from_spec(spec)
    spec.loader.exec_module(sys.modules[spec.name])


def main(arguments: list[str]) -> None:
    """Run the module that the command line names."""
    from importlib import import_module

    if arguments[0] == "--detach":
        del arguments[0]
        _detach()
    if "telha_queue" not in sys.modules:  # a frozen program has imported it
        _load_package()
    import_module(arguments[0]).main(*arguments[1:])


if __name__ == "__main__":
    main(sys.argv[1:])
