"""Measure what each feature costs on each engine. A full run writes bench/results/features.json.

With --only, --base, --scale or --engine, it instead prints the rates of any cases, by default all of them.
"""

from __future__ import annotations

import argparse
import math
import sys

from bench import runner
from bench.conditions import ROCKSDB, describe_run
from bench.features import CASES, DRAINS, ENGINES, survey
from bench.features.measuring import Setup, drain
from bench.programs import interpreter
from bench.render import text
from bench.render.features import by_slots, costs
from bench.turns import take_turns

ROUNDS = 3


def main() -> int:
    arguments = parse_arguments()
    if arguments.slots:
        return compare_slots(arguments)
    if arguments.only or arguments.base or arguments.scale or arguments.engine:
        code = survey.run(arguments)
        print(describe_run(ROCKSDB))
        return code
    cases = {engine: [name for name, case in CASES.items() if engine in case.engines] for engine in ENGINES}
    rates, failures = take_turns(
        cases,
        lambda engine, name: drain(Setup(engine, arguments.options), name),
        arguments.rounds,
        arguments.limit_secs,
    )
    return runner.conclude("features", {"rates": rates, "failures": failures}, costs, arguments)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench features", description=__doc__)
    parser.add_argument("--only", nargs="+", metavar="PATTERN", help=f"such as 'http/*', of {', '.join(survey.NAMES)}")
    parser.add_argument("--base", type=interpreter, help="compare with the telha-queue installed for this interpreter")
    parser.add_argument("--scale", type=float, help="multiply the backlogs and the sizes of calls by 0.1 to 10")
    parser.add_argument("--engine", choices=ENGINES, help="measure one engine")
    parser.add_argument("--rounds", type=int, help=f"default: {ROUNDS}")
    parser.add_argument("--limit-secs", type=float, default=math.inf, help="skip rounds that would end after this time")
    parser.add_argument("--slots", nargs="+", type=int, help="compare these slots per worker process; publish nothing")
    arguments = runner.parse_arguments(parser)
    arguments.rounds = arguments.rounds or arguments.options.size(ROUNDS, 1)
    if arguments.scale is not None and not 0.1 <= arguments.scale <= 10:
        parser.error(f"--scale must be from 0.1 to 10, not {arguments.scale:g}")
    try:
        arguments.only = survey.select(arguments.only or ())
    except ValueError as error:
        parser.error(str(error))
    if arguments.slots and (arguments.base or not {*arguments.only} <= DRAINS.keys()):
        parser.error("--slots compares only drains of one installation; omit --base, and the cases with a slash")
    return arguments


def compare_slots(arguments: argparse.Namespace) -> int:
    """Print the rate of each selected case with each number of slots, and return the exit code."""

    def measure(case: tuple[str, str], count: str) -> int:
        engine, name = case
        return drain(Setup(engine, arguments.options, arguments.scale or 1), name, int(count))

    slots, engines = [str(each) for each in arguments.slots], arguments.engine and [arguments.engine]
    cases = {(engine, name): slots for name in arguments.only or CASES for engine in engines or DRAINS[name].engines}
    rates, failures = take_turns(cases, measure, arguments.rounds, arguments.limit_secs)
    rows = ([f"`{name}`, {ENGINES[engine]}", *by_slots(each, slots)] for (engine, name), each in rates.items())
    print(text.table(["units per second, by slots", *slots], *rows))
    print(describe_run(ROCKSDB))
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
