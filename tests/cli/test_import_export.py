"""`telha jobs enqueue --jsonl` and `telha jobs export`."""

from __future__ import annotations

import json
import os
import pty
import random
import shlex
import signal
import subprocess
import tempfile
from contextlib import suppress
from operator import attrgetter
from uuid import UUID

import pytest

from telha_queue import JobSpec, JobState, Queue, Scope, Unique, connect
from telha_queue.cli import exits, job_lines
from telha_queue.config import GUARD_KIND, MAX_BATCH_BYTES, REACTION_HEADER
from telha_queue.errors import CorruptRecord, JobNotFound, ServerUnreachable, StorageFull
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
BINARY = bytes(range(256)) * 40  # large enough to be stored outside the job's row


@pytest.fixture
def config():
    return FAST_CONFIG


@pytest.fixture
def queue(path, config):
    """The queue at TELHA_QUEUE_PATH. Commands share it, which saves starting a background owner."""
    with Queue.open(path, config) as queue, Server(queue, path, ServerSettings(http=None)):
        yield queue


@pytest.fixture(params=["path", "server", "postgres"])
def any_queue(request, path, monkeypatch):
    """The queue that commands reach by directory, through a server or on PostgreSQL."""
    if request.param == "postgres":
        monkeypatch.setenv("TELHA_SERVER", request.getfixturevalue("postgres_url"))
        with connect(os.environ["TELHA_SERVER"]) as queue:
            yield queue
        return
    if request.param == "server":
        monkeypatch.setenv("TELHA_SERVER", f"unix:{path}/telha.sock")
    yield request.getfixturevalue("queue")


@pytest.fixture
def load(telha):
    """Import lines, given as objects or text, from stdin."""

    def load(lines, *args):
        return telha("jobs", "enqueue", "--jsonl", "-", *args, stdin=jsonl(lines))

    return load


def jsonl(lines):
    return "".join(f"{line if isinstance(line, str) else json.dumps(line)}\n" for line in lines).encode()


def numbered(count, **fields):
    return [{"kind": "n", "payload": str(number), **fields} for number in range(1, count + 1)]


def exported(result, field="kind"):
    assert result.exit_code == 0, result.stderr
    return [json.loads(line)[field] for line in result.stdout.splitlines()]


def pending(queue):
    return queue.counts()[JobState.PENDING]


def test_export_can_be_imported_as_it_is(telha, any_queue):
    queue, hour_later = any_queue, any_queue.now_us() + 3600 * 10**6
    queue.enqueue(ACME, "text", "é\r\n\u2028😀".encode(), priority=3, group="g", headers={"a": "ü"}, max_attempts=7)
    queue.enqueue(ACME, "json", b'{ "n": 1.10 }', idempotency_key="k", unique=Unique("u", "leased"))
    queue.enqueue(GLOBEX, "binary", BINARY, not_before=hour_later, expires_at=hour_later + 1)
    queue.enqueue(Scope.tenant(ACME.tenant_id, GLOBEX.tenant_id), "latin-1", b"caf\xe9")
    queue.enqueue(Scope.SYSTEM, "empty")

    def contents():
        names = "kind payload priority group headers max_attempts unique_key unique_until not_before"
        names = [*names.split(), "expires_at", "state"]
        return [[str(job.scope), *(getattr(job, name) for name in names)] for job in queue.list()]

    before, keys = contents(), [job.idempotency_key or f"import of {job.job_id}" for job in queue.list()]
    export = telha("jobs", "export")
    assert export.stderr == "5 jobs exported (5 pending), with 10.3 kB of payload\n"
    telha("jobs", "cancel", "--all")
    assert telha("jobs", "purge", "--all", "--yes").stdout == "5 purged\n"
    result = telha("jobs", "enqueue", "--jsonl", "-", stdin=export.stdout_bytes)
    assert (result.exit_code, result.stdout, result.stderr) == (0, "5 created, 0 already existed, 0 rejected\n", "")
    assert contents() == before
    assert [job.idempotency_key for job in queue.list()] == keys
    assert exported(telha("jobs", "export", "--idempotency-key", "k")) == ["json"]
    assert exported(telha("jobs", "export", "--newest", "--scope", "acme")) == ["json", "text"]


def test_conflicts_reject_only_their_lines(load, any_queue):
    unknown = "0" * 31 + "1"
    result = load(
        [
            {"kind": "a", "idempotency_key": "k"},
            {"kind": "a", "idempotency_key": "k"},
            {"kind": "b", "idempotency_key": "k"},
            {"kind": "c", "scope": "acme", "depends_on": [unknown]},
            {"kind": "d", "unique": {"key": "u"}},
            {"kind": "d", "unique": {"key": "u", "on_conflict": "raise"}},
        ],
        "--json",
    )
    assert result.exit_code == exits.REJECTED
    assert json.loads(result.stdout) == {"created": 2, "existed": 1, "rejected": 3, "last_line": 6}
    assert [line[:13] for line in result.stderr.splitlines()] == [f"telha: line {number}" for number in (3, 4, 6)]
    assert "-000000000001 in scope acme" in result.stderr
    assert [job.kind for job in any_queue.list()] == ["a", "d"]


def test_payload_forms(load, queue):
    forms = [
        ({"payload": "é"}, "é".encode()),
        ({"payload": {"to": ["é", 1]}}, '{"to":["é",1]}'.encode()),
        ({"payload": 0}, b"0"),
        ({"payload": None, "group": None}, b""),
        ({"payload_json": "a"}, b'"a"'),
        ({"payload_json": None}, b"null"),
        ({"payload_base64": "AP8=", "payload": None}, b"\0\xff"),
    ]
    assert load([fields for fields, _ in forms], "mail").exit_code == 0
    assert [job.payload for job in queue.list()] == [payload for _, payload in forms]


def test_options_fill_in_omitted_fields(load, queue):
    own = {"kind": "b", "scope": "system", "priority": 0, "group": "h", "max_attempts": 1.0}
    load([{}, own], "a", "--scope", "acme", "--priority", 9, "--group", "g", "--max-attempts", 4)
    jobs = [(job.kind, job.scope, job.priority, job.group, job.max_attempts) for job in queue.list()]
    assert jobs == [("b", Scope.SYSTEM, 0, "h", 1), ("a", ACME, 9, "g", 4)]


BAD_LINES = {
    '{"kind": "x"': "invalid JSON at column 13",
    '[{"kind": "x"}]': "not an array",
    "7": "one JSON object, not 7",
    "{}": "kind is missing",
    '{"kind": "x", "prority": 1}': "unknown field 'prority'; did you mean 'priority'?",
    '{"kind": "x", "\\u001b[2J": 1}': "unknown field '\\x1b[2J'; expected one of",
    '{"kind": "x", "kind": "y"}': "'kind' appears twice",
    '{"kind": 5}': "kind must be a str",
    '{"kind": "x", "scope": ["a"]}': "scope must be a string",
    '{"kind": "x", "priority": "1"}': "priority must be an int",
    '{"kind": "x", "priority": 1.5}': "priority must be an int",
    '{"kind": "x", "priority": 256}': "from 0 to 255",
    '{"kind": "x", "headers": {"a": 1}}': "header value must be a str",
    '{"kind": "x", "delay_secs": NaN}': "delay_secs must be from 0",
    '{"kind": "x", "not_before": "01/02/2030"}': "use ISO 8601",
    '{"kind": "x", "not_before": 1900000000}': "looks like seconds",
    '{"kind": "x", "expires_at": "2001-01-01"}': "already expired",
    '{"kind": "x", "unique": "u"}': "unique must be an object",
    '{"kind": "x", "unique": {"key": "u", "untill": 5}}': "did you mean 'until'?",
    '{"kind": "x", "unique": {}}': "unique.key is missing",
    '{"kind": "x", "depends_on": [1]}': "not a job id",
    '{"kind": "x", "payload": "a", "payload_json": 1}': "not both",
    '{"kind": "x", "payload_base64": "é"}': "not valid base64",
    '{"kind": "x", "payload": "\\ud800"}': "lone surrogate",
    '{"kind": "x", "payload": [1e999]}': "cannot encode as json",
    '{"kind": "x", "payload": ' + "[" * 200_000: "nested too deeply",
    '{"kind": "x", "payload": "' + "x" * (2**20 + 1) + '"}': "the limit is 1048576 bytes",
    "x" * 7_000_000: "the line has 7,000,000 characters",
}


@pytest.mark.parametrize("is_dry", [False, True])
def test_bad_lines_are_reported_by_number_and_harm_no_other(load, queue, is_dry):
    result = load([line for bad in BAD_LINES for line in (" ", bad, {"kind": "good"})], *["--dry-run"] * is_dry)
    count = len(BAD_LINES)
    for index, (line, message) in enumerate(zip(result.stderr.splitlines(), BAD_LINES.values(), strict=True)):
        assert line.startswith(f"telha: line {3 * index + 2}: ")
        assert message in line
    dry_summary = f"{count} valid, {count} rejected; nothing was enqueued\n"
    assert result.stdout == (dry_summary if is_dry else f"{count} created, 0 already existed, {count} rejected\n")
    assert result.exit_code == exits.REJECTED
    assert [job.kind for job in queue.list()] == ([] if is_dry else ["good"] * count)


def test_dry_run_creates_no_queue(load, path):
    result = load(numbered(2), "--dry-run", "--create", "--json")
    assert (result.exit_code, json.loads(result.stdout)) == (0, {"valid": 2, "rejected": 0, "last_line": 2})
    assert not path.exists()


@pytest.mark.parametrize(
    ("args", "message"),
    [
        ((), "Missing argument 'KIND'"),
        (("mail", "--dry-run"), "--dry-run requires --jsonl"),
        (("--jsonl", "-", "--idempotency-key", "k"), "--idempotency-key cannot be used with --jsonl"),
        (("--jsonl", "missing.jsonl"), "No such file"),
    ],
)
def test_invalid_options_create_nothing(telha, path, args, message):
    result = telha("jobs", "enqueue", "--create", *args)
    assert (result.exit_code, message in result.stderr, path.exists()) == (exits.USAGE, True, False)


@pytest.mark.parametrize("config", [FAST_CONFIG._replace(max_payload_bytes=MAX_BATCH_BYTES + 1)])
def test_payloads_may_exceed_the_size_of_a_batch(load, queue):
    large = {"kind": "large", "payload": "x" * (MAX_BATCH_BYTES + 1)}
    assert load([*numbered(1), large, *numbered(2)]).stdout == "4 created, 0 already existed, 0 rejected\n"
    assert [job.payload_bytes for job in queue.list()] == [1, MAX_BATCH_BYTES + 1, 1, 1]


def test_token_imports_and_exports_only_its_scopes(telha, load, queue, path, monkeypatch, tmp_path):
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("producer", [ACME], [Permission.ENQUEUE]))
    result = load([{"kind": "a", "scope": "globex"}, {"kind": "b", "scope": "acme"}])
    assert (result.stdout, result.stderr[:15]) == ("1 created, 0 already existed, 1 rejected\n", "telha: line 1: ")
    output = tmp_path / "jobs.jsonl"
    output.write_text("an earlier export")
    assert telha("jobs", "export", "--scope", "acme", "--output", output).exit_code == exits.REJECTED
    assert output.read_text() == "an earlier export"
    monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("reader", [ACME], [Permission.READ]))
    assert exported(telha("jobs", "export", "--scope", "acme")) == ["b"]


def before_write(monkeypatch, number, action):
    """Call `action` just before the command's write with this number, counted from 1."""
    enqueue_many, writes = Queue.enqueue_many, []

    def intercept(queue, scope, jobs, **options):
        writes.append(scope)
        if len(writes) == number:
            action()
        return enqueue_many(queue, scope, jobs, **options)

    monkeypatch.setattr(Queue, "enqueue_many", intercept)


def raising(error):
    def fail():
        raise error

    return fail


@pytest.mark.parametrize(
    ("action", "exit_code", "last_line"),
    [
        (raising(StorageFull("the disk is full")), exits.STORAGE, 1000),
        (lambda: signal.raise_signal(signal.SIGINT), exits.INTERRUPTED, 2000),
        (lambda: signal.raise_signal(signal.SIGTERM), exits.INTERRUPTED, 2000),
    ],
    ids=["full", "SIGINT", "SIGTERM"],
)
def test_interrupted_import_resumes_at_the_reported_line(telha, load, queue, monkeypatch, action, exit_code, last_line):
    lines = numbered(2500)
    before_write(monkeypatch, 2, action)
    result = load(lines)
    assert (result.exit_code, result.stdout) == (exit_code, f"{last_line} created, 0 already existed, 0 rejected\n")
    assert result.stderr.startswith(f"stopped after line {last_line}; ")
    assert f"--from-line {last_line + 1}\n" in result.stderr
    assert "may have been enqueued" not in result.stderr
    assert load(lines, "--from-line", last_line + 1).exit_code == 0
    assert exported(telha("jobs", "export"), "payload") == [line["payload"] for line in lines]


@pytest.mark.quick
@pytest.mark.parametrize(
    ("write", "error"), [(1, ServerUnreachable("no reply", outcome="unknown")), (2, StorageFull("full"))]
)
def test_import_names_the_lines_with_an_unknown_outcome(load, queue, monkeypatch, write, error):
    before_write(monkeypatch, write, raising(error))
    result = load([*numbered(5, scope="acme"), *numbered(2, scope="globex")], "--from-line", 4)
    assert result.stderr.startswith("stopped after line 3; ")
    assert "some of lines 4 to 5 may have been enqueued" in result.stderr


def test_lines_from_an_open_pipe_are_enqueued_at_once(telha_process, queue):
    process = telha_process("jobs", "enqueue", "--jsonl", "-", stdin=subprocess.PIPE)
    process.stdin.write('{"kind": "a"}\nbad\n{"kind": ')
    process.stdin.flush()
    assert process.stderr.readline().startswith("telha: line 2: ")
    assert pending(queue) == 1
    assert process.communicate('"b"}', TIMEOUT_SECS)[0] == "2 created, 0 already existed, 1 rejected\n"


def test_export_piped_into_its_own_queue_ends(telha_process, open_queue):
    with open_queue() as queue:
        for _ in range(2):
            queue.enqueue_many(ACME, [JobSpec("x", b"x" * 200)] * 1000)
    export = telha_process("jobs", "export")
    process = telha_process("jobs", "enqueue", "--jsonl", "-", stdin=export.stdout)
    assert process.communicate(timeout=TIMEOUT_SECS) == ("2000 created, 0 already existed, 0 rejected\n", "")


def test_imported_jobs_have_no_history(telha, queue):
    first = queue.enqueue(ACME, "dead", unique=Unique("u", 3600))
    queue.fail(queue.lease_next(ACME, worker_id="w"), "boom", retryable=False)
    queue.enqueue(ACME, "blocked", depends_on=[first])
    export = telha("jobs", "export")
    blocked, dead = exported(export, "source")
    assert blocked["depends_on"] == [dead["job_id"]] == [str(first.job_id)]
    assert (dead["state"], dead["last_error"], dead["attempts"]) == ("dead", "boom", 1)
    telha("jobs", "enqueue", "--jsonl", "-", stdin=export.stdout_bytes.replace(b'"acme"', b'"globex"'))
    copies = [(job.kind, job.attempts, job.unique_key, job.is_held) for job in queue.list(GLOBEX)]
    assert copies == [("blocked", 0, None, True), ("dead", 0, "u", False)]


@pytest.mark.quick
def test_times_that_have_passed_are_not_exported(queue):
    job = queue.enqueue(ACME, "x", delay_secs=5, expires_secs=10, unique=Unique("u", 10))
    timed = {"not_before", "expires_at", "unique"}
    assert timed <= json.loads(job_lines.format_line(job, job.created_at)).keys()
    assert timed & json.loads(job_lines.format_line(job, job.expires_at)).keys() == {"expires_at"}  # it must not run
    assert timed.isdisjoint(json.loads(job_lines.format_line(queue.cancel(ACME, job.job_id), job.expires_at)))


def test_export_filters_keep_queue_order(telha, queue, tmp_path):
    jobs = [queue.enqueue(ACME, kind, b"abc", headers={"h": kind}) for kind in "abcd"]
    queue.archive(ACME, [queue.cancel(ACME, jobs[3].job_id).job_id])
    for args, expected in {
        "--since 1h": "abc",
        "--until 1h": "",
        "--newest --limit 2": "cb",
        "--header h=b": "b",
        "--ready --kind c": "c",
        "--archived": "d",
        f"--id {jobs[3].job_id}": "d",
    }.items():
        assert exported(telha("jobs", "export", *args.split())) == list(expected)
    output = tmp_path / "jobs.jsonl"
    result = telha("jobs", "export", "--output", output, "--dry-run")
    assert (result.stdout, output.exists()) == (
        "3 jobs would be exported (3 pending), with 9 bytes of payload\n",
        False,
    )
    result = telha("jobs", "export", "--output", output, "--json")
    assert json.loads(result.stdout) == {"jobs": 3, "states": {"pending": 3}, "payload_bytes": 9, "failed": 0}
    assert output.read_text() == telha("jobs", "export").stdout


def test_export_continues_after_an_unreadable_payload(telha, queue, monkeypatch):
    purged, damaged, _ = (queue.enqueue(ACME, kind) for kind in ("purged", "damaged", "intact"))
    errors = {"purged": JobNotFound(purged.job_id), "damaged": CorruptRecord("the payload is missing")}
    format_line = job_lines.format_line

    def fail_to_load(job, *args, **options):
        if job.kind in errors:
            raise errors[job.kind]
        return format_line(job, *args, **options)

    monkeypatch.setattr(job_lines, "format_line", fail_to_load)
    result = telha("jobs", "export")
    assert (result.exit_code, json.loads(result.stdout)["kind"]) == (exits.STORAGE, "intact")
    assert result.stderr.startswith(f"telha: job {damaged.job_id} was not exported: the payload is missing\n1 job ")


@pytest.mark.linux(tool="/dev/full")
def test_export_to_a_full_disk_says_it_is_incomplete(telha, queue):
    queue.enqueue(ACME, "x")
    result = telha("jobs", "export", "--output", "/dev/full")
    assert (result.exit_code, result.stdout) == (exits.REJECTED, "")
    assert result.stderr == "telha: the export is incomplete\ntelha: [Errno 28] No space left on device\n"


def test_progress_bar_is_shown_on_a_terminal(telha_process, queue, tmp_path):
    source = tmp_path / "jobs.jsonl"
    source.write_bytes(jsonl([*numbered(3), "bad"]))
    for args, texts in ((("enqueue", "--jsonl", source), ["telha: line 4: invalid JSON"]), (("export",), ["3 jobs"])):
        master, slave = pty.openpty()
        process = telha_process("jobs", *args, stderr=slave, env={**os.environ, "TERM": "xterm", "COLUMNS": "80"})
        os.close(slave)
        screen = b""
        with open(master, "rb", buffering=0) as terminal, suppress(OSError):  # EIO once the command has exited
            while chunk := terminal.read(65536):
                screen += chunk
        assert all(text in screen.decode() for text in [*texts, "100%"])
        assert "\x1b" not in process.communicate(timeout=TIMEOUT_SECS)[0]


def copy_to_globex(telha, *filters, edit=list):
    """Export from acme and import into globex, where the original ids do not exist."""
    lines = [json.loads(line) for line in telha("jobs", "export", "--scope", "acme", *filters).stdout.splitlines()]
    return telha("jobs", "enqueue", "--jsonl", "-", stdin=jsonl(edit([{**line, "scope": "globex"} for line in lines])))


def graph(queue, scope):
    """Map each job's kind to the kinds of its dependencies."""
    return {job.kind: [queue.find(job_id).kind for job_id in job.depends_on] for job in queue.list(scope, limit=1000)}


def finish(queue, kind, error=None):
    lease = queue.lease_next(ACME, kind, worker_id="w")
    return queue.complete(lease) if error is None else queue.fail(lease, error, retryable=False)


def test_import_restores_dependencies_in_every_state(telha, any_queue):
    queue, hour_later = any_queue, any_queue.now_us() + 3600 * 10**6
    done, dead, running, late = (
        queue.enqueue(ACME, kind, priority=200) for kind in ("done", "dead", "running", "late")
    )
    finish(queue, "done")
    finish(queue, "dead", "boom")
    queue.lease_next(ACME, "running", worker_id="w")
    options = {"not_before": hour_later, "expires_at": hour_later + 1, "group": "g", "unique": Unique("u")}
    join = queue.enqueue(ACME, "join", depends_on=[late, done, running, dead], dependency_policy="proceed", **options)
    queue.enqueue(ACME, "last", priority=0, depends_on=[join], dependency_policy="cancel")
    result = copy_to_globex(telha)
    assert (result.stdout, result.stderr) == ("6 created (1 completed, 1 dead), 0 already existed, 0 rejected\n", "")
    assert graph(queue, GLOBEX) == graph(queue, ACME)
    names = ("priority", "dependency_policy", "not_before", "expires_at", "group", "unique_key", "is_held")
    for kind in ("join", "last"):
        original, copy = (attrgetter(*names)(*queue.list(scope, kinds=kind)) for scope in (ACME, GLOBEX))
        assert copy == original


@pytest.mark.parametrize("order", ["exported", "reversed", "shuffled"])
def test_import_restores_a_graph_from_lines_in_any_order(telha, queue, order):
    rng, jobs = random.Random(7), []
    for number in range(40):
        depends_on = rng.sample(jobs, min(len(jobs), rng.randrange(3)))
        jobs.append(queue.enqueue(ACME, f"job{number}", priority=rng.randrange(3), depends_on=depends_on))
    edits = {"exported": list, "reversed": reversed, "shuffled": lambda lines: rng.sample(lines, len(lines))}
    assert copy_to_globex(telha, edit=edits[order]).exit_code == 0
    assert graph(queue, GLOBEX) == graph(queue, ACME)
    if order == "exported":
        assert list(graph(queue, GLOBEX)) == list(graph(queue, ACME))


def test_absent_dependency_rejects_only_the_jobs_that_wait_for_it(telha, queue):
    done, waiting = queue.enqueue(ACME, "done"), queue.enqueue(ACME, "waiting")
    queue.cancel(ACME, queue.enqueue(ACME, "x:cancelled", depends_on=[done]).job_id)
    finish(queue, "done")
    queue.enqueue(ACME, "x:released", depends_on=[done])
    queue.enqueue(ACME, "x:indirect", depends_on=[queue.enqueue(ACME, "x:blocked", depends_on=[done, waiting])])
    queue.enqueue(ACME, "x:free")
    result = copy_to_globex(telha, "--kind", "x:")
    assert result.exit_code == exits.REJECTED
    assert result.stdout == "4 created (1 completed, 1 dead), 0 already existed, 2 rejected\n"
    assert f"line 2: the job depends on job {waiting.job_id}, which was not imported" in result.stderr
    assert graph(queue, GLOBEX) == {"x:released": ["done"], "x:free": [], "done": [], "x:cancelled": ["done"]}

    export = telha("jobs", "export", "--scope", "acme", "--kind", "x:blocked")
    assert "warning: the exported jobs depend on 1 other job, unfinished or purged" in export.stderr
    assert telha("jobs", "enqueue", "--jsonl", "-", stdin=export.stdout_bytes).exit_code == 0
    assert [job.waits_for for job in queue.list(ACME, kinds="x:blocked")] == [(waiting.job_id,)] * 2


def source_line(number, *depends_on, waits=True, source=(), **fields):
    ids = [str(UUID(int=other)) for other in depends_on]
    source = {"job_id": str(UUID(int=number)), "state": "pending", "depends_on": ids, **dict(source)}
    return {"kind": str(number), "source": source | ({"waits_for": ids} if waits else {}), **fields}


EDITED = {
    "second release": ([source_line(2, 1, waits=False), source_line(1, waits=False)], {"1": [], "2": ["1"]}, ""),
    "finished dependency": ([source_line(2, 9, waits=False)], {}, "line 1: the job depends on job"),
    "unknown state": ([source_line(1, source={"state": "done"})], {}, "source: state must be pending, leased,"),
    "unknown reason": ([source_line(1, source={"state": "dead", "dead_reason": "x"})], {}, "dead_reason must be one"),
    "damaged result": ([source_line(1, source={"state": "completed", "result_base64": "é"})], {}, "result is damaged"),
    "newer dependency": ([source_line(1, 2), source_line(2, 3), source_line(3)], {"1": ["2"], "2": ["3"], "3": []}, ""),
    "cycle": ([source_line(1, 2), source_line(2, 1), source_line(3, 3), {"kind": "a"}], {"a": []}, "leads to a cycle"),
    "rejected": ([source_line(2, 1), source_line(1, priority=999)], {}, "line 1: the job depends on job"),
    "expired": (
        [source_line(2, 1), source_line(3, 1, dependency_policy="proceed"), source_line(1, expires_at="2001-01-01")],
        {"3": []},
        "already expired",
    ),
    "damaged source": ([source_line(1, source={"depends_on": "2"})], {}, "source: depends_on must be an array"),
    "foreign source": (
        [{"kind": "a", "source": "crm"}, {"kind": "b", "source": {"job_id": 7}}],
        {"a": [], "b": []},
        "",
    ),
}


@pytest.mark.parametrize(("lines", "expected", "problem"), EDITED.values(), ids=EDITED)
def test_dependencies_of_edited_lines(load, queue, lines, expected, problem):
    result = load(lines)
    assert graph(queue, None) == expected
    assert problem in result.stderr
    assert result.stdout == f"{len(expected)} created, 0 already existed, {len(lines) - len(expected)} rejected\n"


def test_dependency_that_already_exists_is_used(load, queue):
    existing = queue.enqueue(Scope.SYSTEM, "1", idempotency_key="k")
    load([source_line(2, 1), source_line(1, idempotency_key="k")])
    assert [job.depends_on for job in queue.list()] == [(), (existing.job_id,)]


def test_timed_unique_key_ends_at_its_original_time(telha, load, queue):
    original = queue.enqueue(ACME, "x", unique=Unique("u", 3600))
    copy_to_globex(telha, edit=lambda lines: [{**line, "unique": {"key": "u", "until": 9999}} for line in lines])
    assert queue.list(GLOBEX)[0].unique_until == pytest.approx(original.unique_until, abs=TIMEOUT_SECS * 10**6)
    load([source_line(1, unique={"key": "u", "until": 5}, source={"unique_until": "2001-01-01"})])
    assert queue.list(Scope.SYSTEM)[0].unique_key is None


def test_unfinished_jobs_that_share_a_unique_key_are_all_kept(telha, queue):
    queue.enqueue(ACME, "done", unique=Unique.one_waiting("u"))
    finish(queue, "done")
    queue.enqueue(ACME, "running", unique=Unique.one_waiting("u"))
    queue.lease_next(ACME, worker_id="w")
    queue.enqueue(ACME, "waiting", unique=Unique.one_waiting("u"))
    assert copy_to_globex(telha).stdout == "3 created (1 completed), 0 already existed, 0 rejected\n"
    assert [(job.kind, job.unique_key) for job in queue.list(GLOBEX)] == [
        ("waiting", "u"),
        ("running", None),
        ("done", None),
    ]
    assert copy_to_globex(telha).stdout == "0 created, 3 already existed, 0 rejected\n"


@pytest.mark.parametrize("write", [1, 2, 3, 4])
def test_interrupted_import_of_dependencies_resumes_with_its_id_map(load, queue, monkeypatch, tmp_path, write):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    lines = [source_line(1), source_line(4, 3, 1), {"kind": "plain"}, source_line(3, 2), source_line(2, 1)]
    before_write(monkeypatch, write, raising(StorageFull("the disk is full")))
    result = load(lines)
    assert result.exit_code == exits.STORAGE
    assert load(lines, *shlex.split(result.stderr.splitlines()[0].partition("command with ")[2])).exit_code == 0
    assert graph(queue, None) == {"1": [], "2": ["1"], "3": ["2"], "4": ["3", "1"], "plain": []}
    assert pending(queue) == len(lines)


def test_id_map_must_come_from_an_import(load, queue, tmp_path):
    for contents in (b"", jsonl(numbered(20))):
        (tmp_path / "ids").write_bytes(contents)
        result = load(numbered(1), "--id-map", tmp_path / "ids")
        assert ("is not the id map of an interrupted import" in result.stderr, pending(queue)) == (True, 0)


def test_only_a_whole_export_has_guards(telha, queue):
    def kinds(*options):
        return {json.loads(line)["kind"] for line in telha("jobs", "export", *options).stdout.splitlines()}

    queue.enqueue(ACME, "parse")
    running = queue.lease_next(ACME, worker_id="w")
    queue.enqueue(ACME, GUARD_KIND, priority=0, depends_on=[running.job_id], headers={REACTION_HEADER: "{}"})
    queue.enqueue(ACME, "mail")
    assert kinds("--scope", "acme") == {"parse", "mail", GUARD_KIND}
    assert kinds("--state", "pending") == kinds("--limit", 1) == {"mail"}
    queue.enqueue(ACME, GUARD_KIND)  # the application's own
    assert kinds("--state", "pending") == {"mail", GUARD_KIND}
