"""Compare the installed systems in rounds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path

from bench.batching.comparison import check_interpreters, probe_interpreters
from bench.load import Options
from bench.peers.rounds import scratch_directory
from bench.peers.server import read_version
from bench.programs import Programs
from bench.published import Data
from bench.turns import log, take_turns
from bench.workflows.systems import SYSTEMS, System, measure

ROUNDS = 3


def run(
    engines: Sequence[str], names: Sequence[str], workloads: Sequence[str], options: Options, peers_python: str
) -> Data:
    """Return the rounds by store and system, the failed turns, the skipped peers and the others' versions."""
    selected = {
        name: system
        for name, system in SYSTEMS.items()
        if name in names and set(system.stores) & set(engines) and set(system.workloads) & set(workloads)
    }
    installed, notes = find_comparable(selected, options, peers_python)
    cases = {engine: [name for name in installed if engine in SYSTEMS[name].stores] for engine in engines}
    turn = partial(measure, workloads=workloads, options=options, peers_python=peers_python)
    results, failures = take_turns(
        {engine: each for engine, each in cases.items() if each}, turn, options.size(ROUNDS, 1)
    )
    return {
        "rounds": {
            engine: {SYSTEMS[name].label: rounds for name, rounds in each.items()} for engine, each in results.items()
        },
        "failures": failures,
        **notes,
    }


def find_comparable(systems: Mapping[str, System], options: Options, peers_python: str) -> tuple[list[str], Data]:
    """Return the systems that can run, and the results `skipped` and `software`. Checks the peers' interpreter."""
    installed, software = find_installed(systems, options, peers_python)
    if any(systems[name].is_peer for name in installed) and not options.quick:
        interpreters = probe_interpreters(options, peers_python, packages=())
        check_interpreters(interpreters)
        software.append(f"Python {interpreters['peers']['version']} for the other engines")
    skipped = [system.label for name, system in systems.items() if name not in installed]
    return installed, {"skipped": [*dict.fromkeys(skipped)], "software": [*dict.fromkeys(software)]}


def find_installed(systems: Mapping[str, System], options: Options, peers_python: str) -> tuple[list[str], list[str]]:
    """Return the systems that can run, and the versions of their software. Logs what each other system lacks."""
    packages = " ".join(package for system in systems.values() for package in system.packages)
    with scratch_directory(options.folder) as directory:
        versions = Programs(directory, python=peers_python).call(f"bench.workflows.installed {packages}")
    installed, software = [], []
    for name, system in systems.items():
        required = list(system.packages)
        if system.program:
            required.append(system.program)
            if (path := Path(peers_python).with_name(system.program)).exists():
                versions[system.program] = read_version([str(path), "--version"])
        if missing := [each for each in required if each not in versions]:
            log(
                f"bench: skipping {system.label}, because the environment of {peers_python} lacks "
                f"{', '.join(missing)}; see bench/results/workflows.md"
            )
        else:
            installed.append(name)
            software += [f"{each} {versions[each]}" for each in required]
    return installed, software
