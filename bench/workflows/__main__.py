"""Benchmark durable workflows, and compare them with other engines. A full run writes bench/results/workflows.json."""

from __future__ import annotations

import argparse
import sys
from functools import partial
from itertools import product

from bench import published, report, runner
from bench.load import Measurement
from bench.peers.protocol import PeerFailed
from bench.programs import PEERS_PYTHON, interpreter
from bench.render.text import paragraphs
from bench.render.workflows import delay_tables, tables
from bench.turns import log
from bench.workflows import WORKLOADS, comparison, delays, gather, resumption, sleeping
from bench.workflows.stores import DIRECTORY, POSTGRES
from bench.workflows.systems import SYSTEMS, WITH_WORKERS

COMPARISON = "comparison"
OWN_PARTS = {"sleeping": sleeping.run, "gather": gather.run, "resumption": resumption.run}
PARTS = (COMPARISON, *OWN_PARTS)
STORES = {"directory": DIRECTORY, "postgres": POSTGRES}


def main() -> int:
    arguments = _parse_arguments()
    if arguments.delays:
        return _run_delays(arguments)
    exit_code = _run_parts(arguments)
    return exit_code if arguments.only else max(exit_code, _run_delays(arguments))


def _run_delays(arguments: argparse.Namespace) -> int:
    """The delays record their own conditions, so that they can be published without the other parts."""
    engines = [STORES[name] for name in arguments.stores or STORES]
    results = delays.run(engines, arguments.systems or [*delays.COMPARED], arguments.options, arguments.peers_python)
    results["run"] = runner.record_conditions(*results.pop("software"))
    if not (arguments.quick or arguments.only):
        report.publish("workflows", {"delays": results})
    print(paragraphs(delay_tables(results)))
    return 1 if results["failures"] else 0


def _run_parts(arguments: argparse.Namespace) -> int:
    options, parts = arguments.options, arguments.only or PARTS
    results: published.Data = {"failures": []}
    if COMPARISON in parts:
        engines = [STORES[name] for name in arguments.stores or STORES]
        names, workloads = arguments.systems or list(SYSTEMS), arguments.workloads or WORKLOADS
        results = comparison.run(engines, names, workloads, options, arguments.peers_python)
    rows: list[Measurement] = []
    own_parts = [part for part in OWN_PARTS if part in parts]
    for part, engine in product(own_parts, STORES.values() if arguments.postgres else [DIRECTORY]):
        try:
            rows += report.collect(part, partial(OWN_PARTS[part], options, engine))
        except Exception as error:  # noqa: BLE001  one failure must not lose the other results
            results["failures"].append(f"{part} ({engine})")
            log(f"FAILED {part} ({engine}): {error!r}")
    software = results.pop("software", [])
    results |= published.pack(rows, run={})  # `conclude` records the conditions
    exit_code = runner.conclude("workflows", results, tables, arguments, *software)
    return exit_code or report.check_bounds(rows, quick=options.quick)


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench workflows", description=__doc__)
    parser.add_argument("--peers-python", type=interpreter, default=PEERS_PYTHON, help="has the other engines")
    parser.add_argument("--postgres", action="store_true", help="run every part on PostgreSQL too (slow)")
    parser.add_argument("--delays", action="store_true", help="measure and publish only the delays of a lone call")
    selection = parser.add_argument_group("run only some of the comparison or of --delays, and publish nothing")
    selection.add_argument("--stores", nargs="+", choices=STORES)
    selection.add_argument("--systems", nargs="+", choices=SYSTEMS | WITH_WORKERS)
    selection.add_argument("--workloads", nargs="+", choices=WORKLOADS)
    arguments = runner.parse_arguments(parser, PARTS)
    if arguments.delays and (arguments.only or arguments.workloads or arguments.postgres):
        parser.error("--delays cannot be combined with --only, --workloads or --postgres")
    known = delays.COMPARED if arguments.delays else SYSTEMS
    if unknown := [name for name in arguments.systems or () if name not in known]:
        parser.error(f"--systems {unknown[0]} is measured only {'without' if arguments.delays else 'with'} --delays")
    if not arguments.only and (arguments.stores or arguments.systems or arguments.workloads):
        arguments.only = [COMPARISON]
    return arguments


if __name__ == "__main__":
    try:
        sys.exit(main())
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
