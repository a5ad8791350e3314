"""`telha jobs causes`, and the doctor's warning that points to it."""

import json
import shlex

import pytest

from telha_queue import JobSpec, JobState, Scope, connect
from telha_queue.cli import exits
from telha_queue.doctor.deaths import BURST_JOBS, check_deaths
from telha_queue.testing import memory_queue
from tests.cli.conftest import ACME

pytestmark = pytest.mark.quick

GLOBEX = Scope.named("globex")


def fail(queue, errors, scope=ACME, kind="page", retryable=False):
    queue.enqueue_many(scope, [JobSpec(kind)] * len(errors))
    leases = queue.lease_many(scope, len(errors), kinds=kind, worker_id="w")
    queue.fail_many([*zip(leases, errors, strict=True)], retryable=retryable)


@pytest.fixture(params=["directory", "postgres"])
def failures(request, open_queue, monkeypatch):
    if request.param == "postgres":
        monkeypatch.setenv("TELHA_SERVER", url := request.getfixturevalue("postgres_url"))
    with connect(url) if request.param == "postgres" else open_queue() as queue:
        fail(queue, [f"TimeoutError: page {number} took 30s" for number in range(3)])
        fail(queue, ["TimeoutError: page 9 took 31s"], GLOBEX, "scan")
        fail(queue, ["OSError: \x1b[2Jdisk"])
        fail(queue, ["ValueError: later"], kind="mail", retryable=True)


def causes(telha, *options):
    return json.loads(telha("jobs", "causes", "--json", *options).stdout)


def counts(report):
    return {each["cause"]: each["jobs"] for each in report["causes"]}


@pytest.mark.usefixtures("failures")
def test_each_cause_selects_its_jobs(telha):
    report = causes(telha)
    assert (report["jobs"], report["after"]) == (5, None)
    timeouts, other = report["causes"]
    assert (timeouts["jobs"], timeouts["kinds"], other["jobs"]) == (4, {"page": 3, "scan": 1}, 1)
    assert [(each["scope_name"], each["jobs"]) for each in timeouts["scopes"]] == [("acme", 3), ("globex", 1)]
    assert causes(telha, "--kind", "scan")["causes"][0]["messages"] == {"TimeoutError: page 9 took 31s": 1}
    assert counts(causes(telha, "--scope", "globex")) == {timeouts["cause"]: 1}
    assert counts(causes(telha, "--retrying")) == {"ValueError: later": 1}
    assert telha("jobs", "retry", "--cause", timeouts["cause"]).stdout == "4 retried\n"
    assert counts(causes(telha)) == {other["cause"]: 1}


@pytest.mark.usefixtures("failures")
def test_hints_keep_the_filter(telha):
    result = telha("jobs", "causes", "--scope", "acme", "--state", "failed", "--limit", 100)
    assert "\\x1b[2Jdisk" in result.stdout
    assert "\x1b" not in result.stdout
    listed = telha(*shlex.split(result.stderr.partition(": telha ")[2]), "--json").stdout.splitlines()
    assert [json.loads(line)["scope_name"] for line in listed] == ["acme"] * 3

    first = telha("jobs", "causes", "--limit", 2, "--json")
    second = telha(*shlex.split(first.stderr.partition("more: telha ")[2]))
    examples = [each["examples"] for page in (first, second) for each in json.loads(page.stdout)["causes"]]
    assert len({job_id for ids in examples for job_id in ids}) == 4


def test_no_dead_jobs_and_other_states(telha, open_queue):
    with open_queue() as queue:
        queue.enqueue(ACME, "page")
    result = telha("jobs", "causes")
    assert (result.exit_code, result.stdout, result.stderr) == (0, "", "no jobs match\n")
    assert telha("jobs", "causes", "--state", "completed").exit_code == exits.USAGE


def test_burst_counts_the_recent_failures_of_the_given_scopes(clock):
    with memory_queue(clock=clock) as queue:
        fail(queue, ["KeyError: 'layout'"] * (BURST_JOBS - 1))
        assert check_deaths(queue, [None]).status == "passed"
        fail(queue, ["ValueError: private"], GLOBEX)
        clock.advance(1)
        queue.enqueue_many(ACME, [JobSpec("unwanted")] * 1000)  # a page of cancellations must not hide the failures
        for job in queue.list(state=JobState.PENDING, limit=1000):
            queue.cancel(ACME, job.job_id)
        message = "100 jobs died in the last hour; 99% of them have the cause: KeyError: 'layout'"
        assert check_deaths(queue, [None])[:2] == check_deaths(queue, [ACME, GLOBEX])[:2] == ("warning", message)
        assert check_deaths(queue, [ACME]).status == "passed"
        clock.advance(3600)
        assert check_deaths(queue, [None])[:2] == ("passed", "0 jobs died in the last hour")


def test_doctor_names_the_command_that_shows_a_burst(telha, postgres_url):
    with connect(postgres_url) as queue:
        fail(queue, ["KeyError: 'layout'"] * 1000)
    checks = json.loads(telha("doctor", "--json", "--server", postgres_url).stdout)["checks"]
    [finding] = [each for each in checks if each["check"] == "dead_jobs"]
    assert (finding["status"], finding["message"][:20]) == ("warning", "at least 1000 jobs d")
    options = shlex.split(finding["command"].partition(" --server")[0])[3:]
    assert counts(causes(telha, *options, "--server", postgres_url)) == {"KeyError: 'layout'": 1000}
