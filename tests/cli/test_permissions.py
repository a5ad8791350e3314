"""Token permissions: each mutating command needs exactly its own permission."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import click
import pytest
from click.testing import Result

from telha_queue import connect
from telha_queue.cli import exits
from telha_queue.cli.app import telha as root
from telha_queue.job import JobRecord, JobSpec
from telha_queue.queue import Queue
from telha_queue.schedules import set_schedule
from telha_queue.scope import Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.worker import Job, Worker, task
from tests.conftest import FAST_CONFIG
from tests.output_rows import store_output

ACME = Scope.named("acme")
Telha = Callable[..., Result]
Prepare = Callable[[Queue], object]


def pending(queue: Queue) -> object:
    return queue.enqueue(ACME, "mail", b"x" * 10_000).job_id


def dead(queue: Queue) -> object:
    return queue.cancel(ACME, queue.enqueue(ACME, "mail").job_id).job_id


def limit_key(queue: Queue) -> object:
    queue.set_limit("crm", by="scope", running=1)
    return "crm --scope acme --json"


def one_job(queue: Queue) -> object:
    dead(queue)
    return "--json"


def no_setup(queue: Queue) -> object:
    return "--json"


MUTATING: dict[str, tuple[Permission, Prepare, str]] = {
    "jobs enqueue mail --scope acme": (Permission.ENQUEUE, no_setup, "mail"),
    "jobs retry": (Permission.WRITE, dead, "retried"),
    "jobs signal --scope acme": (Permission.ENQUEUE, lambda queue: f"{pending(queue)} ok --json", "telha.signal"),
    "jobs cancel": (Permission.WRITE, pending, "cancelled"),
    "jobs reschedule --priority 1": (Permission.WRITE, pending, "rescheduled"),
    "jobs archive": (Permission.WRITE, dead, "archived"),
    "jobs purge --yes": (Permission.WRITE, dead, "purged"),
    "pause --scope acme --kind mail": (Permission.WRITE, no_setup, "mail"),
    "resume --scope acme": (Permission.WRITE, no_setup, "resumed"),
    "limits set crm --running 2": (Permission.ADMIN, no_setup, "crm"),
    "limits remove crm": (Permission.ADMIN, no_setup, "removed"),
    "limits set-override --running 2": (Permission.ADMIN, limit_key, "acme"),
    "limits remove-override": (Permission.ADMIN, limit_key, "removed"),
    "limits cool-down --for 30s": (Permission.ADMIN, limit_key, "cooldown_until"),
    "limits end-cooldown": (Permission.ADMIN, limit_key, "cooldown_until"),
    "limits set-weight acme 3": (Permission.ADMIN, no_setup, "weight"),
    "config set max_attempts=9": (Permission.ADMIN, no_setup, "stored"),
    "config unset max_attempts": (Permission.ADMIN, no_setup, "default"),
    "jobs reap": (Permission.ADMIN, no_setup, "reclaimed"),
    "changes --keep 1000": (Permission.ADMIN, no_setup, "after"),
    "fsck --repair": (Permission.ADMIN, no_setup, "repaired"),
    "erase --scope acme --yes": (Permission.ADMIN, one_job, "acme"),
    "snapshot monday": (Permission.ADMIN, no_setup, "directory"),
}
READ_ONLY = {
    *("jobs list", "jobs export", "jobs show", "jobs graph", "jobs result", "jobs wait", "jobs watch"),
    *("top", "workers", "stats", "changes", "paused", "limits list", "limits weights", "config show"),
    *("jobs output", "jobs causes", "jobs counts", "limits overrides", "schedules list", "schedules show"),
}
SCHEDULE_CHANGES = {f"schedules {name}" for name in ("add", "edit", "pause", "resume", "run", "remove")}
"""These need several permissions, which tests/schedules/test_permissions.py checks."""
LONG_RUNNING = {"dev", "worker", "mcp"}
CHECKS = {"doctor"}
"""Its exit code reports findings. Its own tests cover tokens with few rights."""


@pytest.fixture
def queue(path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Queue]:
    """A queue served on an address that requires a token. TELHA_SERVER points to it."""
    with Queue.open(path, FAST_CONFIG) as queue:
        Tokens(path).create("first", None, [Permission.READ])
        with Server(queue, path, ServerSettings(grpc="127.0.0.1:0", http=None)) as server:
            monkeypatch.setenv("TELHA_SERVER", server.listeners[0].address)
            monkeypatch.delenv("TELHA_QUEUE_PATH")
            yield queue


def commands(group: click.Command, *names: str) -> Iterator[str]:
    """Yield the name of every command that accepts the address of a queue server."""
    if isinstance(group, click.Group):
        for name in group.list_commands(click.Context(group)):
            command = group.get_command(click.Context(group), name)
            assert command is not None
            yield from commands(command, *names, name)
    elif any("--server" in param.opts and param.metavar == "ADDRESS" for param in group.params):
        yield " ".join(names)


@pytest.mark.quick
def test_every_server_command_is_classified() -> None:
    covered = {name for name in commands(root) if any(f"{args} ".startswith(f"{name} ") for args in MUTATING)}
    assert covered | SCHEDULE_CHANGES | READ_ONLY | LONG_RUNNING | CHECKS == set(commands(root))


@pytest.mark.parametrize("args", MUTATING)
def test_command_needs_exactly_its_permission(
    telha: Telha, queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch, args: str
) -> None:
    needed, prepare, expected = MUTATING[args]
    last_arg = prepare(queue)
    others = [each for each in Permission if each not in (needed, Permission.ADMIN)]
    for name, permission in (("others", others), ("narrow", [needed])):
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create(name, None, permission))
        before = jobs_and_pauses(queue)
        result = telha(*f"{args} {last_arg}".split())
        if name == "others":
            assert result.exit_code == 1
            assert f'the token "others" lacks the permission {needed}' in result.stderr
            assert jobs_and_pauses(queue) == before
        else:
            assert (result.exit_code, result.stderr) == (0, "")
            assert expected in result.stdout or expected in str(jobs_and_pauses(queue))


def test_missing_or_wrong_token_error_names_variable(
    telha: Telha, queue: Queue, monkeypatch: pytest.MonkeyPatch
) -> None:
    token_required = f"the server at {os.environ['TELHA_SERVER']} requires a token; set TELHA_TOKEN to one "
    for token, expected in (
        (None, token_required),
        ("", token_required),
        ("x", "invalid, expired or revoked; check TELHA_TOKEN\n"),
    ):
        if token is not None:
            monkeypatch.setenv("TELHA_TOKEN", token)
        result = telha("stats")
        assert result.exit_code == 1
        assert expected in result.stderr


def test_forbidden_scope_is_reported_as_entered(
    telha: Telha, queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("ci", [ACME], [Permission.READ, Permission.LEASE]))
    queue.enqueue(Scope.named("globex"), "mail")
    key = str(Scope(Scope.named("globex").key))
    monkeypatch.chdir(Path(__file__).parents[1] / "worker")
    for args in (("jobs", "list"), ("stats",), ("worker", "worker_tasks")):
        for scope_arg in ("globex", key):  # given the key, the error must not reveal the name
            result = telha(*args, "--scope", scope_arg)
            assert result.stderr == f'telha: the token "ci" does not grant access to scope {scope_arg}\n'


def jobs_and_pauses(queue: Queue) -> object:
    jobs = [(job.key, [event.transition for event in job.events]) for job in queue.list(ACME)]
    return jobs, [job.key for job in queue.list(ACME, archived=True)], queue.paused()


@pytest.mark.parametrize("args", sorted(READ_ONLY - {"changes"}))  # the change feed is not enabled
def test_tenant_reads_own_jobs_without_scope_flag(
    telha: Telha, queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch, args: str
) -> None:
    job = queue.complete(_lease_job(queue), result=b"sent")
    queue.enqueue(Scope.named("globex"), "secret", group="secret")
    queue.lease_next(Scope.named("globex"), worker_id="w")
    queue.set_limit("shared", by="group", running=1)
    for name in ("acme", "secret"):
        queue.set_limit(name, scope=Scope.named(name), running=1)
        queue.set_weight(Scope.named(name), 2)
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("ci", [ACME], [Permission.READ]))
    store_output(queue, job, 1, b'"sending"')
    id_args = (
        [job.job_id] if args.startswith("jobs") and args not in ("jobs list", "jobs export", "jobs causes") else []
    )
    if args.startswith("schedules"):
        for scope, kind in ((ACME, "mail"), (Scope.named("globex"), "secret")):
            set_schedule(queue, scope, "hourly", JobSpec(kind), every_secs=3600)
        queue.announce_worker(ACME, "telha.schedule", worker_id="w", started_at=1)
        id_args = ["hourly", "--scope", "acme"] if args == "schedules show" else []  # a name is not unique
    if args.startswith("limits"):
        queue.set_limit("shared", by="scope", running=1)
        for name in ("acme", "secret"):
            queue.set_limit_override("shared", scope=Scope.named(name), running=2)
        id_args = ["shared"] if args == "limits overrides" else []
    result = telha(*args.split(), *id_args)
    notices = {
        "paused": "nothing is paused\n",
        "jobs causes": "no jobs match\n",
        "jobs counts": f"the job has no children; to see the steps that it has reached: telha jobs show {job.job_id}\n",
        "workers": "no workers are listed; telha worker starts one\n",
        "jobs export": "1 job exported (1 completed), with 0 bytes of payload\n",
    }
    assert (result.exit_code, result.stderr) == (0, notices.get(args, ""))
    assert "secret" not in result.stdout
    if args == "stats":
        assert telha("stats", "--scope", "acme").stdout == result.stdout
        assert json.loads(telha("stats", "--json").stdout)["total"]["completed"] == 1


@pytest.mark.parametrize(
    ("scopes", "permission", "message"),
    [
        ([ACME], Permission.ENQUEUE, 'the token "ci" lacks the permission lease'),
        ([ACME, Scope.named("globex")], Permission.LEASE, 'specify a scope: the token "ci" has access to 2 scopes'),
    ],
)
def test_worker_unable_to_lease_exits_2(
    telha: Telha,
    queue: Queue,
    path: Path,
    monkeypatch: pytest.MonkeyPatch,
    scopes: list[Scope],
    permission: Permission,
    message: str,
) -> None:
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("ci", scopes, [permission]))
    monkeypatch.chdir(Path(__file__).parents[1] / "worker")
    result = telha("worker", "worker_tasks")
    assert (result.exit_code, result.stderr) == (exits.USAGE, f"telha: {message}\n")


def test_worker_exits_when_token_is_revoked(
    queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    statuses = []

    @task("mail")
    def mail(job: Job) -> None:
        statuses.append(worker.status())
        Tokens(path).revoke("ci")

    queue.enqueue(ACME, "mail")
    token = Tokens(path).create("ci", [ACME], [Permission.LEASE])
    with connect(os.environ["TELHA_SERVER"], token=token) as served:
        worker = Worker(served, tasks=[mail])
        assert worker.run() == exits.USAGE
    assert statuses[0]["paused"] == []  # status() works without read permission
    assert "worker cannot continue: the token is invalid, expired or revoked" in caplog.text


def _lease_job(queue: Queue) -> JobRecord:
    queue.enqueue(ACME, "mail")
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease is not None
    return lease


def test_bulk_filter_needs_read_permission(
    telha: Telha, queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    job_id = pending(queue)
    for name, permission, code in (("writer", [Permission.WRITE], 1), ("both", [Permission.WRITE, Permission.READ], 0)):
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create(name, [ACME], permission))
        result = telha("jobs", "cancel", "--kind", "mail", "--json")
        assert result.exit_code == code, result.stderr
    assert json.loads(result.stdout)["first"][0]["job_id"] == str(job_id)
