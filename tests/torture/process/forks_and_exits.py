"""The `forks` and `endings` harnesses, which run each fork or exit scenario in its own process."""

from __future__ import annotations

from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from telha_queue import Queue
from telha_queue.errors import JobError
from tests.torture import programs
from tests.torture.harness import Harness, Request, Result
from tests.torture.process import exit_scenarios, fork_scenarios

TIMEOUT_SECS = 120
FATAL_MESSAGES = ("Fatal Python error", "Segmentation fault", "Assertion `")


class ExitLog:
    """Collects the exit statuses of scenario processes."""

    def __init__(self) -> None:
        self.counters = Counter[str]()
        self.failures: list[str] = []

    def check(self, label: str, code: int | None, expected: int, stderr: str) -> None:
        """Record one exit. `code` is None after a timeout."""
        self.counters["programs"] += 1
        self.counters["hangs"] += code is None
        self.counters["aborts"] += code is not None and code < 0 and code != expected
        if code != expected or any(text in stderr for text in FATAL_MESSAGES):
            self.failures.append(f"{label} exited with {code}, expected {expected}: {stderr[-1500:]}")

    def result(self) -> Result:
        done, hangs, aborts = (self.counters.pop(name, 0) for name in ("programs", "hangs", "aborts"))
        acknowledged, lost = self.counters.pop("acknowledged", 0), self.counters.pop("lost", 0)
        return Result(
            done,
            acknowledged,
            lost,
            aborts=aborts,
            hangs=hangs,
            counters=dict(self.counters),
            failures=tuple(self.failures),
        )


def run_forks(request: Request) -> Result:
    """Cycle through the fork scenarios, which make their own assertions."""
    exits, scenarios = ExitLog(), tuple(fork_scenarios.SCENARIOS)
    for number in range(request.cycles):
        scenario = scenarios[number % len(scenarios)]
        with TemporaryDirectory(dir=request.folder) as folder:
            code, _, stderr = programs.run_python(
                ["-m", "tests.torture.process.fork_scenarios", scenario, folder], TIMEOUT_SECS
            )
        exits.check(scenario, code, 0, stderr)
    return exits.result()


def run_exits(request: Request) -> Result:
    """Cycle through the exit scenarios, and check that the jobs each one reported as acknowledged are stored."""
    exits, scenarios = ExitLog(), tuple(exit_scenarios.EXIT_CODES.items())
    for number in range(request.cycles):
        scenario, expected = scenarios[number % len(scenarios)]
        with TemporaryDirectory(dir=request.folder) as folder:
            args: list[object] = ["-m", "tests.torture.process.exit_scenarios", scenario.__name__, folder]
            code, out, stderr = programs.run_python(args, TIMEOUT_SECS)
            exits.check(scenario.__name__, code, expected, stderr)
            acknowledged = max((int(line) for line in out.splitlines() if line.isdigit()), default=0)
            exits.counters["acknowledged"] += acknowledged
            if (lost := acknowledged - count_intact_jobs(Path(folder) / "queue")) > 0:
                exits.counters["lost"] += lost
                exits.failures.append(f"{scenario.__name__} lost {lost} of {acknowledged} jobs")
    return exits.result()


def count_intact_jobs(path: Path) -> int:
    """Check the payloads and return the number of jobs, or -1 if the queue cannot be read."""
    try:
        with Queue.open(path) as queue:
            page = queue.list(limit=1000)
            assert all(len(job.payload) == job.payload_bytes for job in page)
            return sum(queue.counts().values())
    except JobError:
        return -1


FORKS = Harness(
    name="forks",
    description="Forks and spawns around an open queue",
    unit="programs",
    ci=len(fork_scenarios.SCENARIOS),
    nightly=50 * len(fork_scenarios.SCENARIOS),
    run=run_forks,
)
EXITS = Harness(
    name="endings",
    description="Exits or closes with threads running",
    unit="programs",
    ci=len(exit_scenarios.SCENARIOS),
    nightly=50 * len(exit_scenarios.SCENARIOS),
    run=run_exits,
)
