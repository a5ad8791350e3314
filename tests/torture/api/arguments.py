"""The `arguments` harness: a call with invalid arguments succeeds, or raises a documented error and changes no job.

The rows are compared after each batch of calls, and only jobs that a call returned may differ. The fuzzer runs in a
child process because a bug could crash the interpreter.
"""

from __future__ import annotations

import sys
from collections import Counter
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

from telha_queue import JobRecord, Queue, QueueConfig
from telha_queue.errors import (
    ConfigError,
    IdempotencyConflict,
    InvalidArgument,
    InvalidTransition,
    JobNotFound,
    LeaseConflict,
    NotEnded,
)
from telha_queue.testing import ManualClock
from tests.torture import programs
from tests.torture.api.call_generator import CONSTRUCTORS, OPERATIONS, RecentJobs, draw, returned_ids
from tests.torture.api.invalid_values import CallerError, MutatingBuffer, invalid_value
from tests.torture.harness import Harness, Request, Result

TIMEOUT_SECS = 3000
CALLS_PER_CHECK = 40
MAX_JOBS = 150
CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024, max_attempts=3, window_jobs=16)
DOCUMENTED_ERRORS = (InvalidArgument, JobNotFound, LeaseConflict, InvalidTransition, NotEnded, IdempotencyConflict)
FIELD_TYPES = {
    "kind": str,
    "payload": bytes,
    "priority": int,
    "created_at": int,
    "attempts": int,
    "lease_generation": int,
}


class ArgumentFuzzer:
    """Makes random calls, switching to a new queue whenever the current one reaches MAX_JOBS."""

    def __init__(self, folder: Path, seed: int) -> None:
        self.folder = folder
        self.seed = seed
        self.done = 0
        self.counters = Counter[str]()
        self.rejections = Counter[str]()
        self.failures: list[str] = []
        self.buffer = MutatingBuffer()

    def run(self, cycles: int) -> Result:
        number = 0
        while self.done < cycles and not self.failures:
            with (
                TemporaryDirectory(dir=self.folder) as directory,
                Queue.open(f"{directory}/queue", CONFIG, ManualClock()) as queue,
            ):
                self._fuzz_queue(queue, Random(f"{self.seed} {number}"), cycles)
            number += 1
        self.buffer.stop()
        if cycles >= 10_000 and not self.failures and (never_rejected := set(OPERATIONS) - self.rejections.keys()):
            self.failures.append(f"no call of these operations was rejected: {sorted(never_rejected)}")
        failures = tuple(f"seed {self.seed}, queue {number - 1}: {failure}" for failure in self.failures)
        return Result(self.done, self.counters["accepted"], counters=dict(self.counters), failures=failures)

    def _fuzz_queue(self, queue: Queue, rng: Random, cycles: int) -> None:
        recent, before = RecentJobs(), rows(queue)
        while self.done < cycles and len(before) < MAX_JOBS and not self.failures:
            returned, call_log = set[bytes](), []
            for _ in range(CALLS_PER_CHECK):
                changed, text = self._call(queue, rng, recent)
                returned |= changed
                call_log.append(text)
            self._fuzz_constructor(rng)
            self.done += CALLS_PER_CHECK
            after = rows(queue)
            unexpected = {key for key in before.keys() | after.keys() if before.get(key) != after.get(key)} - returned
            if unexpected:
                self.failures.append(f"{len(unexpected)} jobs changed that no call returned, among {call_log}")
            before = after

    def _call(self, queue: Queue, rng: Random, recent: RecentJobs) -> tuple[set[bytes], str]:
        operation, args, kwargs, is_mutated = draw(rng, recent, lambda: invalid_value(rng, self.buffer))
        try:
            outcome = getattr(queue, operation)(*args, **kwargs)
        except DOCUMENTED_ERRORS as error:
            self.counters["rejected"] += 1
            self.rejections[operation] += 1
            str(error)  # formatting the message must not raise
            return set(), f"{operation} rejected"
        except CallerError:
            self.counters["raised by an argument"] += 1
            return set(), f"{operation} raised by an argument"
        except (TypeError, ValueError):  # raised by Python when a value misreports its class
            self.counters["rejected by Python"] += 1
            self.rejections[operation] += 1
            return set(), f"{operation} rejected by Python"
        except Exception as error:  # noqa: BLE001  # any other exception is a failure
            self.failures.append(
                f"{operation} with {format_arguments([*args, *kwargs.items()])} raised {type(error).__name__}: {error}"
            )
            return set(), operation
        self.counters["accepted"] += 1
        self.counters["accepted after mutation"] += is_mutated
        for item in outcome if isinstance(outcome, list) else [outcome]:
            if isinstance(item, JobRecord):
                recent.add(item)
                self._check(item, operation)
        return returned_ids(outcome), f"{operation} accepted"

    def _fuzz_constructor(self, rng: Random) -> None:
        name = rng.choice(tuple(CONSTRUCTORS))
        value = invalid_value(rng, self.buffer)
        try:
            CONSTRUCTORS[name](value)
        except (InvalidArgument, ConfigError, CallerError):
            self.counters["rejected by a constructor"] += 1
        except Exception as error:  # noqa: BLE001  # any other exception is a failure
            self.failures.append(f"{name} with {format_arguments([value])} raised {type(error).__name__}: {error}")

    def _check(self, job: JobRecord, operation: str) -> None:
        """Stored fields must have exact built-in types and be within their limits."""
        mistyped = [name for name, kind in FIELD_TYPES.items() if type(getattr(job, name)) is not kind]
        if (
            mistyped
            or not job.kind.isprintable()
            or len(job.kind.encode()) > 128
            or len(job.payload) != job.payload_bytes
        ):
            self.failures.append(f"{operation} stored {mistyped} {job!r}")


def rows(queue: Queue) -> dict[bytes, tuple[bytes, bytes]]:
    """Return the key and value of every job, by id."""
    return {job.key[42:]: (job.key, job.value) for job in queue.list(limit=1000)}


def format_arguments(values: list[Any]) -> str:
    """Format arguments for a failure message, even if their repr raises."""
    texts = []
    for value in values:
        try:
            text = repr(value)[:120]
        except Exception:  # noqa: BLE001  # some values raise on purpose
            text = f"a {type(value).__name__}"
        texts.append(text)
    return f"({', '.join(texts)})"


def run(request: Request) -> Result:
    args: list[object] = [request.folder, request.cycles, request.seed]
    return programs.run_module("tests.torture.api.arguments", args, TIMEOUT_SECS)


HARNESS = Harness(
    name="arguments",
    description="Passes invalid arguments to the API",
    unit="calls",
    ci=50_000,
    nightly=5_000_000,
    run=run,
)

if __name__ == "__main__":
    programs.print_result(ArgumentFuzzer(Path(sys.argv[1]), int(sys.argv[3])).run(int(sys.argv[2])))
