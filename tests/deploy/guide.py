"""Runs the commands of the deployment, backup and upgrade guides below a temporary root, simulating `systemctl`."""

import fnmatch
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

from tests.checks.pages import ROOT, page
from tests.owners import end_owners

GUIDES = "".join(page(f"docs/guides/{name}.md") for name in ("deployment", "backup", "upgrading"))
SYSTEMD = ROOT / "deploy" / "systemd"
SYSTEM_PATH = re.compile(r"/(?:opt/telha|etc/telha|var/lib/telha|etc/systemd/system|usr/local/bin)")
TASKS = """
import os, telha_queue
from telha_queue.worker import task

@task("record")
def record(job):
    with open(os.environ["LEDGER"], "a") as ledger:
        ledger.write(f"{job.payload.decode()} {os.path.dirname(telha_queue.__path__[0])}\\n")
"""


def blocks(heading):
    """Return the commands of each indented block in a section of the guides."""
    [section] = re.findall(rf"^#+ {heading}\n(.*?)(?:^#|\Z)", GUIDES, re.MULTILINE | re.DOTALL)
    found = re.findall(r"(?:^    .*\n)+", section, re.MULTILINE)
    return [dedent(block).replace("|\n", "|").splitlines() for block in found]


def settings(unit):
    """Return the values of each setting in a unit file, whatever its section."""
    found = {}
    for name, value in re.findall(r"^(\w+)=(.*)$", unit.read_text(), re.MULTILINE):
        found.setdefault(name, []).append(value)
    return found


class Machine:
    """A root directory, an operator's shell, and the services that run there."""

    def __init__(self, root):
        self.root, self.services, self._enabled = root, {}, []
        self.ledger = root / "ledger"
        self.ledger.touch()
        self.base_variables = {
            "PATH": f"{root}/usr/local/bin:{os.environ['PATH']}",
            "LD_LIBRARY_PATH": os.environ.get("LD_LIBRARY_PATH", ""),  # for a RocksDB from conda-forge
            "LEDGER": str(self.ledger),
        }
        self.variables = dict(self.base_variables)
        for source in SYSTEMD.iterdir():
            self.write(f"deploy/systemd/{source.name}", self._relocate(source.read_text().replace(":8640", ":0")))
        self.write("usr/local/bin/useradd", "#!/bin/sh\n")
        self.write("usr/local/bin/runuser", '#!/bin/sh\nshift 3\nexec "$@"\n')
        (root / "etc/systemd/system").mkdir(parents=True)

    def write(self, name, text):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def build_release(self, name, code):
        """Simulate a virtual environment in which the checkout `code` is installed."""
        release = f"opt/telha/releases/{name}"
        python = f'#!/bin/sh\nPYTHONPATH={code} exec {sys.executable} -P %s "$@"\n'
        self.write(f"{release}/bin/python", python % "")
        self.write(f"{release}/bin/telha", python % "-m telha_queue.cli")
        self.write(f"{release}/app/tasks.py", TASKS)
        self.variables["RELEASE"] = str(self.root / release)
        return self.root / release

    def run(self, *commands):
        """Run shell commands, keeping the variables that they set, and return the output of the last one."""
        output = None
        for command in commands:
            if command.startswith("systemctl "):
                self._systemctl(*(word for word in shlex.split(command)[1:] if word != "--now"))
                continue
            script = f"set -aeo pipefail\n{self._relocate(command)}\nenv -0 > .variables"
            result = subprocess.run(
                ["bash", "-c", script], cwd=self.root, env=self.variables, capture_output=True, text=True, check=False
            )
            assert result.returncode == 0, f"{command}: {result.stdout}{result.stderr}"
            entries = (self.root / ".variables").read_text().split("\0")[:-1]
            self.variables, output = dict(entry.split("=", 1) for entry in entries), result.stdout
        return output

    def runs(self):
        """Return (payload, checkout) for each run of a job."""
        return [(payload, Path(code)) for payload, code in re.findall(r"(\d+) (.+)\n", self.ledger.read_text())]

    def close(self):
        for process in reversed(self.services.values()):
            process.terminate()  # a killed supervisor's workers could still start an owner
            process.wait()
        end_owners(self.root)

    def _relocate(self, text):
        return SYSTEM_PATH.sub(lambda match: f"{self.root}{match[0]}", text)

    def _unit(self, name):
        template, at, instance = name.partition("@")
        unit = settings(self.root / "etc/systemd/system" / (name if "." in name else f"{template}{at}.service"))
        return {key: [value.replace("%i", instance) for value in values] for key, values in unit.items()}

    def _systemctl(self, action, *names):
        assert action in ("daemon-reload", "enable", "start", "stop", "restart")
        if action == "enable":
            self._enabled = names = [name for name in names if "ExecStart" in self._unit(name)]
        elif names == ("telha.target",):
            link, names = ("PartOf", self.services) if action == "stop" else ("WantedBy", self._enabled)
            names = [name for name in names if self._unit(name)[link] == ["telha.target"]]
        elif names and "*" in names[0]:
            names = fnmatch.filter(self.services, *names)
            assert names
        if action in ("stop", "restart"):
            for name in reversed(names):
                self._stop(name)
        if action != "stop":
            for name in names:
                self._start(name)

    def _start(self, name):
        unit, environment = self._unit(name), {key: self.variables[key] for key in self.base_variables}
        for file in unit["EnvironmentFile"]:
            if (path := Path(file.removeprefix("-"))).exists() or not file.startswith("-"):
                environment.update(word.split("=", 1) for word in shlex.split(path.read_text(), comments=True))
        (self.root / "var/lib" / unit["StateDirectory"][0]).mkdir(parents=True, exist_ok=True)
        command = re.sub(r"\$(\w+)", lambda match: environment[match[1]], *unit["ExecStart"]).split()
        process = subprocess.Popen(command, cwd=unit.get("WorkingDirectory", ["/"])[0], env=environment)
        if unit["Type"] == ["oneshot"]:
            assert process.wait() == 0
        else:
            self.services[name] = process
        for script in unit.get("ExecStartPost", ()):
            subprocess.run([script], env={**environment, "MAINPID": str(process.pid)}, check=True, timeout=120)

    def _stop(self, name):
        process = self.services[name]
        assert process.poll() is None, f"{name} has exited"
        process.terminate()
        assert process.wait(int(*self._unit(name)["TimeoutStopSec"])) == 0
        del self.services[name]
