"""Exit codes and their one-line error messages."""

from __future__ import annotations

import sys
from collections.abc import Callable
from pathlib import Path
from subprocess import PIPE, Popen
from uuid import uuid4

import pytest
from click.testing import Result

from telha_queue.cli import exits
from telha_queue.errors import CorruptionError, StorageError, StorageFull, UnsupportedByEngine
from telha_queue.queue import Queue

Telha = Callable[..., Result]
OWNER = """
import sys
from telha_queue.queue import Queue
with Queue.open(sys.argv[1]):
    print("open", flush=True)
    sys.stdin.read()
"""


@pytest.fixture
def empty(open_queue: Callable[..., Queue]) -> None:
    """Create an empty queue."""
    with open_queue():
        pass


def assert_error(result: Result, code: int, *fragments: str) -> None:
    assert result.exit_code == code
    assert result.stdout == ""
    assert result.stderr.startswith("telha: ")
    assert result.stderr.count("\n") == 1
    for fragment in fragments:
        assert fragment in result.stderr


@pytest.mark.usefixtures("empty")
def test_unknown_job_exits_1(telha: Telha) -> None:
    unknown = uuid4()
    assert_error(telha("jobs", "show", unknown), 1, str(unknown))
    assert_error(telha("jobs", "retry", unknown), 1, str(unknown))
    assert_error(telha("jobs", "list", "--after", unknown), 1, str(unknown))


@pytest.mark.usefixtures("empty")
@pytest.mark.parametrize(
    ("args", "expected"),
    [
        (("jobs", "show", "work_item:12"), "not a job id"),
        (("jobs", "show", "a\x1b[31m"), r"a\x1b[31m"),
        (("jobs", "list", "--scope", "01936f2e-7c1a-7abc-8def-0123456789"), "looks like a UUID"),
        (("jobs", "list", "--scope", "00000000-0000-0000-0000-000000000000"), "system"),
        (("jobs", "list", "--scope", ""), "scope"),
        (("jobs", "enqueue", "x", "--priority", "256"), "--priority must be from 0 to 255, got 256"),
        (("jobs", "enqueue", "x", "--priority", "high"), "--priority must be an integer, from 0 to 255, got 'high'"),
        (("jobs", "enqueue", "x", "--max-attempts", "0"), "--max-attempts must be from 1 to 4294967295, got 0"),
        (("jobs", "list", "--limit", "0"), "--limit must be 1 or more, got 0"),
        (("jobs", "enqueue", "x", "--not-before", "soon"), "invalid timestamp"),
        (("jobs", "enqueue", "x", "--not-before", "2040-01-01", "--delay", "3"), "not both"),
        (("jobs", "enqueue", "x", "--delay", "nan"), "delay_secs"),
        (("jobs", "enqueue", "x", "--payload", "a", "--payload-file", "-"), "not both"),
        (("jobs", "enqueue", "a\nb"), "kind"),
        (("jobs", "show", str(uuid4()), "--json", "--payload"), "not both"),
    ],
)
def test_invalid_argument_exits_2(telha: Telha, args: tuple[str, ...], expected: str) -> None:
    assert_error(telha(*args), 2, expected)


@pytest.mark.usefixtures("empty")
def test_invalid_environment_setting_exits_2(telha: Telha, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TELHA_JOBS_LEASE_TTL_SECS", "0")
    assert_error(telha("stats"), 2, "lease_ttl_secs")


def test_missing_path_exits_2(telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("TELHA_QUEUE_PATH")
    assert_error(telha("jobs", "list"), 2, "--path", "TELHA_QUEUE_PATH")


@pytest.mark.usefixtures("empty")
def test_path_and_json_are_accepted_before_command(telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TELHA_QUEUE_PATH", str(path / "nowhere"))
    for args in [("--path", path, "--json", "stats"), ("--json", "info", "--path", path)]:
        assert telha(*args).stdout.startswith("{")
    for args in [("--path", path, "jobs", "reap"), ("--path", path, "jobs", "--path", path, "reap")]:
        assert telha(*args).stdout == "0 reclaimed, 0 dead\n"


@pytest.mark.parametrize(
    ("command", "suggestion"),
    [
        ("retry --all", "telha jobs retry"),
        ("list", "telha jobs list"),
        ("revoke ci", "telha token revoke"),
        ("jobs stats", "telha stats"),
        ("sats", "telha stats"),
        ("job list", "telha jobs"),
        ("jobs lst", "telha jobs list"),
        ("token creat ci", "telha token create"),
        ("retyr", "telha jobs retry"),
    ],
)
def test_unknown_command_suggests_alternative(telha: Telha, command: str, suggestion: str) -> None:
    result = telha(*command.split())
    assert result.exit_code == 2
    assert f"Did you mean '{suggestion}'?" in result.stderr
    assert "Did you mean" not in telha("frobnicate").stderr


def test_help_does_not_truncate_summaries(telha: Telha) -> None:
    for args in ((), ("jobs",), ("token",)):
        assert "..." not in telha(*args, "--help").stdout.partition("Commands:")[2]


@pytest.mark.quick
def test_click_usage_errors_exit_2(telha: Telha, path: Path) -> None:
    assert telha("jobs", "list", "--nope").exit_code == 2
    assert telha("jobs", "list", "--state", "nope").exit_code == 2
    assert telha("nope").exit_code == 2
    assert telha("jobs", "enqueue", "x", "--create", "--payload-file", path / "none").exit_code == 2
    assert not path.exists()


@pytest.mark.usefixtures("empty")
def test_locked_directory_exits_3(telha: Telha, path: Path) -> None:
    with Popen([sys.executable, "-c", OWNER, path], stdin=PIPE, stdout=PIPE, text=True) as owner:
        assert owner.stdout is not None
        assert owner.stdout.readline() == "open\n"
        assert_error(
            telha("stats"), 3, str(path), f"process {owner.pid}", "stop that process first, or call the Queue API"
        )
        owner.communicate("")
    assert telha("stats").exit_code == 0


def test_missing_queue_exits_4_and_creates_nothing(telha: Telha, path: Path) -> None:
    for args in (("jobs", "list"), ("stats",), ("info",), ("jobs", "enqueue", "x"), ("jobs", "reap")):
        assert_error(telha(*args), 4, str(path))
    assert not path.exists()
    path.mkdir()
    assert_error(telha("jobs", "list"), 4, str(path))
    assert list(path.iterdir()) == []


def test_missing_queue_error_suggests_create_or_names_path_source(telha: Telha, path: Path) -> None:
    create_hint = "; pass --create to create the queue\n"
    from_variable, from_flag = "; the path is from TELHA_QUEUE_PATH\n", "; the path is from the command line\n"
    for args, suffix in (
        (("jobs", "enqueue", "x"), create_hint),
        (("jobs", "enqueue", "x", "--path", path), create_hint),
        (("stats",), from_variable),
        (("fsck",), from_variable),
        (("fsck", path / "other"), from_flag),
        (("stats", "--path", path), from_flag),
        (("--path", path, "stats"), from_flag),
        (("snapshot", path, path / "s"), from_flag),
    ):
        result = telha(*args)
        assert_error(result, 4, "there is no queue here")
        assert result.stderr.endswith(suffix), args
    path.mkdir()
    assert telha("jobs", "enqueue", "x").stderr.endswith(create_hint)
    (path / "file").touch()
    assert telha("jobs", "enqueue", "x").stderr.endswith(from_variable)  # --create fails on a non-empty directory


@pytest.mark.quick
@pytest.mark.parametrize("args", [("serve",), ("jobs", "enqueue", "x")], ids=str)
def test_create_without_parent_suggests_mkdir(telha: Telha, path: Path, args: tuple[str, ...]) -> None:
    result = telha(*args, "--create", "--path", path / "nope" / "deep")
    assert_error(result, 4, "its parent directory does not exist")
    assert result.stderr.endswith(f"; run: mkdir -p {path / 'nope'}\n")


@pytest.mark.quick
def test_path_to_file_exits_4(telha: Telha, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("x")
    assert_error(telha("jobs", "enqueue", "x", "--create", "--path", tmp_path / "file"), 4)


@pytest.mark.parametrize(
    ("error", "code", "expected"),
    [
        (CorruptionError("29 records are gone"), 5, "29 records are gone"),
        (StorageFull("disk full", outcome="unknown"), 5, "may or may not have been applied"),
        (StorageError("bad\nluck\x1b"), 5, r"bad\nluck\x1b"),
        (UnsupportedByEngine("no"), 1, "no"),
        (OSError("odd"), 1, "odd"),
    ],
)
def test_other_errors_map_to_exit_codes(
    telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch, error: Exception, code: int, expected: str
) -> None:
    def fail(*_: object, **__: object) -> None:
        raise error

    monkeypatch.setattr("telha_queue.shared.owner.borrow", fail)
    assert_error(telha("stats"), code, expected)


def test_ctrl_c_exits_130(telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupt(*_: object, **__: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr("telha_queue.shared.owner.borrow", interrupt)
    assert telha("stats").exit_code == exits.INTERRUPTED == 130
