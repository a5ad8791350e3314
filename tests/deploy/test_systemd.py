"""The systemd units are valid and consistent, and the backup script rotates snapshots safely."""

import re
import shutil
import subprocess

import pytest

from tests.checks.pages import ROOT
from tests.deploy.guide import GUIDES, SYSTEMD, blocks, settings

SERVICES = {path.stem: settings(path) for path in SYSTEMD.glob("*.service")}


@pytest.fixture
def installed(machine):
    """The machine after the guide's installation, with no service started."""
    machine.build_release("1", ROOT)
    machine.run(*(command for command in blocks("Install the services")[0] if not command.startswith("systemctl")))
    return machine


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze is missing; install systemd")
def test_systemd_accepts_the_units(installed):
    folder = installed.root / "etc/systemd/system"
    units = [str(path).replace("@", "@tasks") for path in folder.iterdir()]
    assert len(units) == 5
    result = subprocess.run(["systemd-analyze", "verify", *units], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    assert [line for line in result.stderr.splitlines() if "telha" in line] == []  # unknown settings only warn


@pytest.mark.quick
def test_guide_enables_a_service_that_makes_the_units_wait_for_the_clock():
    assert all("time-sync.target" in SERVICES[name]["After"][0] for name in ("telha-server", "telha-worker@"))
    assert "systemctl enable systemd-time-wait-sync" in GUIDES


@pytest.mark.quick
def test_every_unit_gives_an_owner_the_same_sandbox():
    sandboxes = {re.search(r"\nUser=(.+\n)+", path.read_text())[0] for path in SYSTEMD.glob("*.service")}
    assert len(sandboxes) == 1


@pytest.mark.quick
@pytest.mark.parametrize("name", ["telha-server", "telha-worker@"])
def test_stop_timeout_outlasts_the_drain(name):
    grace_secs = int(re.search(r"--grace-secs (\d+)", *SERVICES[name]["ExecStart"])[1])
    assert int(*SERVICES[name]["TimeoutStopSec"]) >= grace_secs + 15


def test_rotation_keeps_the_newest_snapshots_and_follows_only_a_success(installed):
    folder = installed.root / "var/lib/telha/snapshots"
    dated = [f"{year}0101T000000.000Z" for year in (2001, 2002, 2998, 2999)]
    for name in [*dated, "keep-me", ".telha.killed.tmp"]:
        (folder / name).mkdir(parents=True)

    def names():
        return {path.name for path in folder.iterdir()}

    installed.run(". /etc/telha/telha.env", "SNAPSHOTS_KEPT=2")
    with pytest.raises(AssertionError, match=r"no queue|not exist"):
        installed.run("telha-backup")
    installed.run("telha jobs enqueue record --create")
    with pytest.raises(AssertionError, match="SNAPSHOTS_KEPT is '0'"):
        installed.run("SNAPSHOTS_KEPT=0 telha-backup")
    assert names() == {*dated, "keep-me"}
    installed.run("telha-backup")
    [new] = names() - {*dated, "keep-me"}
    assert names() == {new, dated[-1], "keep-me"}
    assert "1 job" in installed.run(f"telha restore /var/lib/telha/snapshots/{new} restored")


def test_waiting_for_the_server_ends_when_it_exits(installed):
    with subprocess.Popen(["true"]) as server:
        pass
    with pytest.raises(AssertionError, match="No such process"):
        installed.run(". /etc/telha/telha.env", f"MAINPID={server.pid} telha-await-server")


def test_backup_locks_out_another(installed):
    """Otherwise each could delete the other's snapshot, finished or not."""
    folder = installed.root / "var/lib/telha/snapshots"
    installed.write("opt/telha/current/bin/telha", f'#!/bin/sh\n! flock --nonblock {folder} true && mkdir "$3"\n')
    installed.run(". /etc/telha/telha.env", "SNAPSHOTS_KEPT=1", "telha-backup", "telha-backup")
    assert len(list(folder.iterdir())) == 1
