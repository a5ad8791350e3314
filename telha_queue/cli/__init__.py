"""The `telha` command. It uses the `Queue` API only and never imports a storage engine."""

from __future__ import annotations

import sys

from telha_queue._internal.extras import MissingExtra, install_command, require_minimum
from telha_queue._internal.process import reserve_standard_descriptors

__all__ = ["main"]


_CLI_DEPENDENCIES = ("click", "rich")


def main() -> None:
    """Run the command and exit with one of the codes in docs/reference/cli.md."""
    reserve_standard_descriptors()
    if sys.stdout is None:
        if sys.stderr is not None:
            print("telha: standard output is closed", file=sys.stderr)
        sys.exit(1)
    try:
        for package in _CLI_DEPENDENCIES:
            require_minimum(package)
        from telha_queue.cli.app import telha
        from telha_queue.cli.exits import LastActions

        for stream in filter(None, (sys.stdout, sys.stderr)):
            stream.reconfigure(errors="backslashreplace")  # escape characters that the encoding lacks
        with LastActions() as last_actions:
            # On Windows, click would expand * and %NAME% in payloads.
            telha(prog_name="telha", obj=last_actions, windows_expand_args=False)
    except ModuleNotFoundError as missing:
        if (missing.name or "").partition(".")[0] not in _CLI_DEPENDENCIES:
            raise
        print(f"telha requires the cli extra: {install_command('cli')}", file=sys.stderr)
        sys.exit(2)
    except MissingExtra as outdated:
        print(f"telha: {outdated}", file=sys.stderr)
        sys.exit(2)
    except KeyboardInterrupt:
        sys.exit(130)
