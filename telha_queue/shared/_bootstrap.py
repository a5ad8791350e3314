"""Script that runs `main(ARGUMENT...)` of a module in this copy of the package: `[--detach] MODULE ARGUMENT...`.

The package is loaded by location. Adding its parent to `sys.path` would make the application's files importable.
"""

import os
import sys


def _detach() -> None:
    if os.getsid(0) != os.getpid():
        os.setsid()
    os.chdir("/")
    try:
        highest = max(map(int, os.listdir("/proc/self/fd")))  # the limit may be a billion
    except OSError:
        highest = os.sysconf("SC_OPEN_MAX")
    os.closerange(3, highest + 1)
    if os.fork():  # init adopts the child, so the application never has to wait for it
        os._exit(0)


def _run(module: str, *arguments: str) -> None:
    from importlib import import_module, util

    package = os.path.dirname(os.path.dirname(__file__))
    spec = util.spec_from_file_location("telha_queue", os.path.join(package, "__init__.py"))
    if spec is None or spec.loader is None:
        raise ImportError(f"{package} is not a package")
    sys.modules[spec.name] = util.module_from_spec(spec)
    spec.loader.exec_module(sys.modules[spec.name])
    import_module(module).main(*arguments)


if __name__ == "__main__":
    if sys.argv[1] == "--detach":
        del sys.argv[1]
        _detach()
    _run(*sys.argv[1:])
