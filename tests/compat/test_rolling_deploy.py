"""A running program is upgraded and rolled back by the changelog's steps. No effect is lost or repeated."""

import json
import re
from collections import Counter
from contextlib import ExitStack, closing
from itertools import count

import pytest

from telha_queue import App, JobState
from tests.compat.deployment import PATIENCE_SECS, Deployment
from tests.compat.released_code import ROOT, build_release
from tests.owners import end_owners, owner_pids
from tests.polling import wait_until

pytestmark = pytest.mark.timeout(900)

KINDS = ["sync", "sequential", "overlapping", "agent"]
ONE_WAY = ["overlapping", "agent"]
"""The workflows that the previous release cannot continue once this one has run them."""
TICK_HEADERS = {"periodic": "telha-tick", "stored": "telha-scheduled-at"}
PERMISSIONS = [f"--may={each}" for each in ("enqueue", "lease", "read:work_item", "write:work_item")]


class Rollout:
    """A producer, two workers and perhaps a server, with work in progress whenever one of them is replaced."""

    def __init__(self, deployment, code, setup, location):
        self.deployment, self.setup, self.stages = deployment, setup, count(1)
        self.where = "--server" if setup == "postgres" else "--path", location
        self.paused = []
        if setup == "server":
            self.address = "127.0.0.1:0"
            self.start_server(code)
            token = deployment.command(code, "token", "create", "shop", *self.where, "--all-scopes", *PERMISSIONS)
            deployment.variables |= {"DEPLOY_QUEUE": self.address, "DEPLOY_TOKEN": token.strip()}
        self.start_clients(code)

    def start_server(self, code):
        options = "--create", "--grpc", self.address, "--http", "none"
        self.server, log = self.deployment.start_service(code, "127.0.0.1:", "serve", *self.where, *options)
        self.address = re.search(r"127\.0\.0\.1:\d+", log)[0]

    def start_clients(self, code):
        self.deployment.start_producer(code)
        self.workers = [self.deployment.start_worker(code) for _ in range(2)]

    def add_work(self):
        """Start a run of each kind and signal the others. Returns when the new runs have begun, with work left to do.

        The first runs last as long as they may. The later ones have two stages, which bounds the work.
        """
        stage, unended = next(self.stages), self.deployment.unended(KINDS)
        self.deployment.send(stage, [*unended, *(f"{kind} {stage}" for kind in KINDS)])
        self.deployment.send(0, [run for run in unended if not run.endswith(" 1")])
        self.deployment.wait_for([f"{kind} {stage} {stage} a" for kind in KINDS if kind not in self.paused])

    def finish(self, kinds):
        self.deployment.send(0, self.deployment.unended(kinds))
        self.deployment.wait_for([f"{run} close" for run in self.deployment.runs(kinds)])

    def replace_holder(self, code):
        """Replace the process that holds the directory."""
        if self.setup == "server":
            self.add_work()
            self.deployment.stop(self.server)
            self.start_server(code)
        elif self.setup == "shared":
            self.add_work()
            self.stop_clients()
            wait_until(lambda: not owner_pids(self.where[1]), PATIENCE_SECS, poll_secs=0.1)
            self.start_clients(code)

    def replace_workers(self, code):
        self.pause(code)
        for index, worker in enumerate(self.workers):
            self.workers[index] = self.deployment.start_worker(code)
            self.add_work()
            self.deployment.stop(worker)
        for kind in self.paused:
            self.deployment.command(code, "resume", "--kind", kind, *self.where)
        self.paused = []

    def pause(self, code):
        for kind in ONE_WAY:
            if kind not in self.paused:
                self.deployment.command(code, "pause", "--kind", kind, *self.where)
                self.paused.append(kind)

    def replace_producer(self, code):
        self.add_work()
        self.deployment.stop_producer()
        self.deployment.start_producer(code)

    def stop_clients(self):
        self.deployment.stop_producer()
        for worker in self.workers:
            self.deployment.stop(worker)

    def upgrade(self, new):
        self.add_work()
        if self.setup == "server":
            self.replace_holder(new)
        self.replace_workers(new)
        self.replace_producer(new)
        if self.setup == "shared":  # until now, the previous release's owner has served the new clients
            self.replace_holder(new)
        self.add_work()

    def roll_back(self, new, old):
        self.finish(ONE_WAY)
        self.pause(new)
        self.replace_producer(old)
        self.replace_workers(old)
        self.replace_holder(old)
        self.add_work()


def check_effects(deployment):
    ledger, expected = deployment.ledger(), deployment.expected_effects()
    effects = Counter(name for name, _ in ledger if not name.startswith("tick"))
    # On either release, a write that meets a restart of the server may fail its attempt, and repeat its step.
    failures = deployment.failures()
    assert [line for line in failures if "the server restarted" not in line] == []
    assert effects.keys() == expected.keys()
    assert (effects - expected).total() <= len(failures), effects - expected
    for subject in *(f"{kind} 1 " for kind in KINDS), *(f"tick {kind}" for kind in TICK_HEADERS):
        releases = {version for name, version in ledger if name.startswith(subject) and not name.endswith("plain")}
        assert len(releases) == 2, subject


def check_queue(deployment, app):
    assert [job.last_error for job in app.queue.list(state=JobState.DEAD)] == []
    for run in deployment.stages:
        assert json.loads(app.queue.get_by_idempotency_key(app.scope, run).result) == deployment.result_of(run)
    for kind, header in TICK_HEADERS.items():
        ran = [int(name.split()[2]) for name, _ in deployment.ledger() if name.startswith(f"tick {kind}")]
        pending = [int(job.headers[header]) for job in app.queue.list(state=JobState.PENDING, kinds=kind, limit=1000)]
        assert len(ran) == len(set(ran)), kind
        assert set(range(min(ran), max(ran), 1_000_000)) - {*ran, *pending} == set(), kind
    assert not app.queue.fsck().findings


@pytest.mark.parametrize("setup", ["shared", "server", "postgres"])
def test_upgrade_and_rollback(request, tmp_path, setup):
    old = build_release()
    location = request.getfixturevalue("postgres_url") if setup == "postgres" else tmp_path / "jobs"
    with ExitStack() as stack:
        stack.callback(end_owners, tmp_path)
        deployment = Deployment(stack, tmp_path, location)
        rollout = Rollout(deployment, old, setup, location)
        rollout.upgrade(ROOT)
        rollout.roll_back(ROOT, old)
        rollout.finish(KINDS)
        deployment.wait_for(deployment.expected_effects())
        rollout.stop_clients()
        check_effects(deployment)
        check_queue(deployment, stack.enter_context(closing(App(location))))
