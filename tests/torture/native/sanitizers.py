"""The `races` and `fuzz` harnesses: standalone builds of the C++ core with sanitizers."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from pathlib import Path
from random import Random

from telha_queue._internal._codec import decode_key, encode_key
from telha_queue.errors import InvalidArgument
from tests.torture.harness import Harness, Request, Result

ROOT = Path(__file__).resolve().parents[3]
NATIVE = ROOT / "tests" / "native"
CHECKS, RACES, KEEPER = NATIVE / "checks.cc", NATIVE / "races.cc", NATIVE / "keeper.cc"
COUNTS, FUZZER = NATIVE / "counts.cc", NATIVE / "fuzz_record.cc"
GOLDEN = ROOT / "tests/unit/golden/record_v1.json"
FLAGS = ("-std=c++20", "-Og", "-g1", "-pthread", "-Wall", "-Wextra", f"-I{ROOT / 'ext'}", "-I/usr/include")
COMPILE_SECS = 300
ROUNDS_PER_PROCESS = 100
TIMEOUT_SECS = 600
FUZZ_SECS = {"ci": 10, "nightly": 600}
FUZZ_SANITIZERS = "fuzzer,address,undefined"
INPUTS_PER_KEY = 100


def build(source: Path, sanitizers: str, folder: Path, compiler: str = "c++", *options: str) -> Path:
    """Compile a program with sanitizers into `folder`, unless already built. Pass `-O1` for long-running programs."""
    program = folder / f"{source.stem}-{sanitizers.replace(',', '-')}"
    if not program.exists():
        sanitize = (f"-fsanitize={sanitizers}", "-fno-sanitize-recover=all")
        command = [compiler, *FLAGS, *options, *sanitize, str(source), "-o", str(program)]
        subprocess.run(command, check=True, capture_output=True, timeout=COMPILE_SECS)
    return program


def run_races(request: Request) -> Result:
    """Run up to 11 threads on the store's in-memory structures under ThreadSanitizer.

    Each job must go to exactly one thread, and no waiter may sleep while a job is ready. Each process gets a new seed.
    """
    program = build(RACES, "thread", request.folder)
    done = aborts = hangs = 0
    failures = []
    for first in range(0, request.cycles, ROUNDS_PER_PROCESS):
        rounds = min(ROUNDS_PER_PROCESS, request.cycles - first)
        args = [str(program), str(request.rng("races", first).randrange(2**31)), str(rounds)]
        try:
            process = subprocess.run(args, capture_output=True, text=True, timeout=TIMEOUT_SECS, check=False)
        except subprocess.TimeoutExpired:
            hangs += 1
            failures.append(f"{args[1:]} hung")
            continue
        aborts += process.returncode < 0
        if process.returncode != 0:
            failures.append(f"{args[1:]} exited with {process.returncode}: {process.stderr[:3000]}")
        done += rounds
    return Result(done, aborts=aborts, hangs=hangs, failures=tuple(failures))


def run_fuzz(request: Request) -> Result:
    """Fuzz the record decoder until the input or time limit, then the key codec with 1% as many inputs.

    There must be no sanitizer report and no large allocation for a small input, and accepted input must round-trip.
    """
    compiler = fuzzing_compiler()
    if compiler is None:
        return Result(0, skipped="no clang")
    if not has_libfuzzer(compiler, request.folder):
        return Result(0, skipped="no libFuzzer")
    try:
        program = build(FUZZER, FUZZ_SANITIZERS, request.folder, compiler, "-O1")
    except subprocess.CalledProcessError as error:
        return Result(0, failures=(f"{FUZZER.name} does not compile: {error.stderr.decode(errors='replace')[:3000]}",))
    corpus = request.folder / "corpus"
    corpus.mkdir()
    for name, case in json.loads(GOLDEN.read_text()).items():
        (corpus / name).write_bytes(bytes.fromhex(case["key"] + case["value"]))
    limits = [f"-runs={request.cycles}", f"-max_total_time={FUZZ_SECS[request.scale]}", "-max_len=4096"]
    seed = f"-seed={request.seed % 2**31 or 1}"
    options = ["-print_final_stats=1", "-timeout=10", f"-artifact_prefix={request.keep or request.folder}/"]
    # libFuzzer limits its peak size, which a direct child would inherit from a large test process.
    in_new_process = ["sh", "-c", '"$@"; exit $?', "sh"]
    args = [*in_new_process, str(program), *limits, seed, *options, str(corpus)]
    process = subprocess.run(
        args, capture_output=True, text=True, errors="replace", timeout=2 * TIMEOUT_SECS, check=False
    )
    match = re.search(r"number_of_executed_units: (\d+)", process.stderr)
    failures = (
        [f"the fuzzer exited with {process.returncode}: {process.stderr[-3000:]}"] if process.returncode != 0 else []
    )
    keys = request.cycles // INPUTS_PER_KEY
    failures += fuzz_keys(request.rng("keys"), keys)
    done = int(match[1]) if match else 0
    counters = {"keys": keys, "corpus entries": len(list(corpus.iterdir()))}
    return Result(done, aborts=int(process.returncode != 0), counters=counters, failures=tuple(failures))


def fuzz_keys(rng: Random, count: int) -> list[str]:
    """A 58-byte key must round-trip unless a field is out of range. Any other length must be rejected."""
    failures = []
    for _ in range(count):
        key = rng.randbytes(58 if rng.random() < 0.9 else rng.randrange(120))
        try:
            correct = encode_key(*decode_key(key)) == key and len(key) == 58
        except InvalidArgument:
            correct = len(key) != 58 or key[32] > 4 or key[34] > 127
        if not correct:
            failures.append(f"key {key.hex()} was decoded incorrectly")
    return failures[:10]


def has_libfuzzer(compiler: str, folder: Path) -> bool:
    """Return whether the compiler can link an empty fuzz target."""
    source = folder / "probe.cc"
    source.write_text('extern "C" int LLVMFuzzerTestOneInput(const unsigned char*, unsigned long) { return 0; }')
    try:
        build(source, FUZZ_SANITIZERS, folder, compiler)
    except subprocess.CalledProcessError:
        return False
    return True


def fuzzing_compiler() -> str | None:
    """Return the path of clang++, with or without a version suffix."""
    names = ["clang++", *(f"clang++-{version}" for version in range(25, 13, -1))]
    return next((found for name in names if (found := shutil.which(name, path=os.environ.get("PATH")))), None)


RACES_HARNESS = Harness(
    name="races",
    description="Runs the C++ core under ThreadSanitizer",
    unit="rounds",
    ci=20,
    nightly=10_000,
    run=run_races,
)
FUZZ = Harness(
    name="fuzz",
    description="Runs libFuzzer on the record decoder",
    unit="inputs",
    ci=150_000,  # a few seconds
    nightly=100_000_000,
    shortfall_reason="ten-minute limit",
    run=run_fuzz,
)
