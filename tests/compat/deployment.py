"""The processes of a deployed program, each of which runs the previous release or this one."""

import json
import os
import re
import signal
import subprocess
import sys
from collections import Counter
from pathlib import Path

from tests.polling import TIMEOUT_SECS, wait_until

PROGRAM = Path(__file__).with_name("deployed_app.py")
PATIENCE_SECS = 6 * TIMEOUT_SECS


class Deployment:
    """Runs deployed_app.py, and knows which effects it must have. `code` is the directory of a release."""

    def __init__(self, stack, directory, location):
        self._stack, self._directory = stack, directory
        self._ledger = directory / "ledger"
        self._ledger.touch()
        self.variables = {"DEPLOY_QUEUE": str(location), "DEPLOY_LEDGER": str(self._ledger)}
        self.producer = None
        self.stages = {}
        """By the name of each workflow's run, the signals that it has been sent."""

    def start(self, code, *arguments, **options):
        paths = {"PYTHONPATH": os.pathsep.join([str(code), str(PROGRAM.parent)]), "PYTHONSAFEPATH": "1"}
        env = os.environ | self.variables | paths | {"TELHA_ANONYMOUS": "0"}
        command = [sys.executable, *map(str, arguments)]
        child = subprocess.Popen(command, env=env, cwd=self._directory, text=True, **options)
        self._stack.enter_context(child)
        self._stack.callback(child.kill)
        return child

    def telha(self, code, *arguments, **options):
        return self.start(code, "-m", "telha_queue.cli", *arguments, **options)

    def command(self, code, *arguments):
        """Run a command to its end, and return its output."""
        child = self.telha(code, *arguments, stdout=subprocess.PIPE)
        output, _ = child.communicate(timeout=PATIENCE_SECS)
        assert child.returncode == 0, output
        return output

    def start_service(self, code, ready, *arguments):
        """Start a worker or a server, and wait until its log has the text `ready`. Returns the process and the log."""
        log = self._directory / f"{arguments[0]}-{len([*self._directory.glob('*.log')])}.log"
        with log.open("w") as file:
            child = self.telha(code, *arguments, stdout=file, stderr=file)
        wait_until(lambda: ready in log.read_text() or child.poll() is not None, PATIENCE_SECS, poll_secs=0.05)
        assert child.poll() is None, log.read_text()
        return child, log.read_text()

    def start_worker(self, code, *options):
        return self.start_service(code, "works on", "worker", "deployed_app:app", *options)[0]

    def stop(self, service):
        service.send_signal(signal.SIGTERM)
        assert service.wait(PATIENCE_SECS) == 0

    def start_producer(self, code):
        self.producer = self.start(code, PROGRAM, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def stop_producer(self):
        self.producer.stdin.close()
        assert self.producer.wait(PATIENCE_SECS) == 0

    def send(self, stage, runs):
        """Start those of the runs that are new, and signal all of them."""
        print(json.dumps([stage, runs]), file=self.producer.stdin, flush=True)
        assert self.producer.stdout.readline() == "\n"
        for run in runs:
            self.stages.setdefault(run, []).append(stage)

    def runs(self, kinds):
        return [run for run in self.stages if run.split()[0] in kinds]

    def unended(self, kinds):
        """The runs that have not been told to end."""
        return [run for run in self.runs(kinds) if 0 not in self.stages[run]]

    def result_of(self, run):
        return [f"{run} {stage} {part}" for stage in self.stages[run] if stage for part in "abcd"]

    def expected_effects(self):
        """Those of all runs, once they have ended."""
        effects = Counter()
        for run, stages in self.stages.items():
            effects.update([*self.result_of(run), f"{run} close", *(f"{run} {stage} plain" for stage in stages)])
        return effects

    def ledger(self):
        """The name of each effect so far, and the release that had it."""
        return [json.loads(line) for line in self._ledger.read_text().split("\n")[:-1]]

    def failures(self):
        """The workers' log lines about attempts that have failed."""
        lines = [line for log in self._directory.glob("worker-*.log") for line in log.read_text().splitlines()]
        return [line for line in lines if re.search(r'text="job \S+ \(\S+\) (failed|is dead)', line)]

    def wait_for(self, effects):
        try:
            wait_until(lambda: {name for name, _ in self.ledger()}.issuperset(effects), PATIENCE_SECS, poll_secs=0.02)
        except AssertionError as error:
            error.add_note(f"missing: {sorted(set(effects) - {name for name, _ in self.ledger()})}")
            raise
