"""Follow the guides: deploy the previous release, back up, upgrade under load, roll back and restore."""

import json
import os
import shlex
import subprocess
from collections import Counter
from contextlib import contextmanager

import pytest

from bench.postgres.databases import database
from tests.checks.pages import ROOT
from tests.compat.released_code import build_release
from tests.deploy.guide import blocks
from tests.deploy.manifests import container
from tests.polling import wait_until

pytestmark = pytest.mark.timeout(900)

PRODUCER = """
import select, sys
from telha_queue import Queue, Scope, connect

location, first = sys.argv[1], int(sys.argv[2])
with connect(location) if "://" in location else Queue.open(location, shared=True) as queue:
    number = first
    while not select.select([sys.stdin], [], [], 0.02)[0]:
        queue.enqueue(Scope.named("shop"), "record", b"%d" % number)
        number += 1
print(number)
"""


class Load:
    """Enqueues jobs whose payloads count from 0, and accounts for them."""

    def __init__(self, machine):
        self.machine, self.acknowledged = machine, 0

    @contextmanager
    def producing(self, release, location):
        command = [release / "bin/python", "-c", PRODUCER, location, str(self.acknowledged)]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as producer:
            yield
            self.acknowledged = int(producer.communicate()[0])  # no call may have failed

    def wait_for_runs(self, code):
        """Wait until workers of that checkout have run more jobs."""
        start = len(self.machine.runs())
        self.wait(lambda: sum(ran_by == code for _, ran_by in self.machine.runs()[start:]) >= 20)

    def strand_jobs(self, opener):
        """With the workers stopped, enqueue two jobs that no backup has, and lease one of them."""
        enqueue = "telha jobs enqueue record --scope shop --priority 0 --payload"
        self.machine.run(f"{enqueue} {self.acknowledged}", f"{enqueue} {self.acknowledged + 1}")
        self.acknowledged += 2
        program = f"import os, telha_queue as t; assert {opener}.lease_next(t.Scope.named('shop'), worker_id='w')"
        self.machine.run(f'"$RELEASE/bin/python" -c {shlex.quote(program)}')

    def drain(self):
        """Wait until every job has completed, and return how often each payload ran."""

        def unfinished():
            total = json.loads(self.machine.run("telha stats --json"))["total"]
            assert total["dead"] == 0
            return total["pending"] + total["leased"]

        self.wait(lambda: not unfinished())
        return Counter(int(payload) for payload, _ in self.machine.runs())

    def wait(self, condition):
        def check():
            assert [name for name, process in self.machine.services.items() if process.poll() is not None] == []
            return condition()

        return wait_until(check, 120, 0.2)


def test_directory(machine):
    old, load, path = build_release(), Load(machine), machine.root / "var/lib/telha/jobs"

    def follow(commands):
        machine.run(*commands)
        assert json.loads(machine.run("telha info --json"))["owner"]["pid"] == machine.services["telha-server"].pid

    first = machine.build_release("1", old)
    follow(*blocks("Install the services"))
    with load.producing(first, path):
        load.wait_for_runs(old)
        follow(*blocks("Back up a directory"))
        machine.build_release("2", ROOT)
        follow(*blocks("Upgrade a directory"))
        load.wait_for_runs(ROOT)
        machine.run("telha token create ops --all-scopes", "telha config set purge_after_secs=90d")
        follow(*blocks("Roll back a directory"))
        load.wait_for_runs(old)
        follow(*blocks("Upgrade a directory"))
        load.wait_for_runs(ROOT)
    assert load.drain() == Counter(range(load.acknowledged))  # each exactly once

    machine.run("systemctl stop telha-worker@tasks")
    load.strand_jobs("t.Queue.open('/var/lib/telha/jobs', shared=True)")
    follow([command for block in blocks("Restore a directory") for command in block])
    assert set(load.drain()) == set(range(load.acknowledged))
    assert [token["name"] for token in json.loads(machine.run("telha token list --json"))["tokens"]] == ["ops"]
    machine.run("systemctl stop telha.target")
    assert "clean" in machine.run("telha fsck")

    snapshots = sorted(os.listdir(path.with_name("snapshots")))
    assert len(snapshots) == 5
    for number, name in enumerate(snapshots):  # including those that the old release took
        machine.run(f"telha restore /var/lib/telha/snapshots/{name} copy-{number}", f"telha fsck copy-{number}")


def test_postgres(machine, postgres):
    """Replace each `kubectl` step by what it does to the pods."""
    from tests.postgres.programs import bin_directory

    old, load = build_release(), Load(machine)
    first, second = machine.build_release("1", old), machine.build_release("2", ROOT)
    on_loopback = [argument.replace("0.0.0.0:9400", "127.0.0.1:0") for argument in container("worker")["args"]]
    arguments = {first: ["worker", "--processes=2", "tasks"], second: on_loopback}
    machine.variables["PATH"] = f"{second}/bin:{bin_directory()}:{machine.variables['PATH']}"

    def roll_out(release, code):
        previous = list(machine.services)
        machine.services[object()] = subprocess.Popen(
            [release / "bin/telha", *arguments[release]], cwd=release / "app", env=machine.variables
        )
        if code:
            load.wait_for_runs(code)
        stop(previous)

    def stop(names):
        for process in map(machine.services.pop, names):
            process.terminate()
            assert process.wait() == 0

    with database(postgres) as url, database(postgres) as restored_url:
        machine.variables |= {"TELHA_SERVER": url, "DATABASE_URL": url, "RESTORED_URL": restored_url}
        machine.run("/opt/telha/releases/1/bin/telha migrate")
        with load.producing(first, url):
            roll_out(first, old)
            machine.run(*blocks("Back up PostgreSQL")[0])
            assert "is up to date" in machine.run(shlex.join(["telha", *container("migrate")["args"]]))
            roll_out(second, ROOT)
            roll_out(first, old)
            roll_out(second, ROOT)
        assert load.drain() == Counter(range(load.acknowledged))

        stop(list(machine.services))
        load.strand_jobs("t.connect(os.environ['DATABASE_URL'])")
        _, restore, salvage = blocks("Restore PostgreSQL")
        machine.run(*restore, *salvage)
        roll_out(second, None)
        assert set(load.drain()) == set(range(load.acknowledged))
        stop(list(machine.services))
        assert "clean" in machine.run("telha fsck")
