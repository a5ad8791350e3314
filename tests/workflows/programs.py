"""Generates random workflows as source code, so that a failing test prints a program that can be read and reduced.

A program is the body of an async function; its sync form lacks the `await`s. It uses the names in `program_worker`, and
passes what it observes to `see`. `again` returns the spec for a restart, and is None after one.
To cover another call, add a template. Its fields are:

    {name}   a step's name, which often repeats
    {label}  an argument that identifies the statement and the loop's item
    {block}  indented statements
    {risky}  indented statements that may raise
"""

import re
from itertools import count
from textwrap import indent
from typing import NamedTuple


class Grammar(NamedTuple):
    simple: list[str]
    failing: list[str]
    compound: list[str]


BASIC = Grammar(
    simple=[
        "see(await flow.step({name}, echo, {label}))",
        "see(await flow.step({name}, echo, 'poll'))",
        "see(await flow.step({name}, invoice, {label}))",
        "see(await flow.step({name}, flaky, {label}))",
        "see(await flow.gather({name}, [child.spec({label}, each) for each in 'xyx']))",
        "see(await flow.wait('review'))",
        "see(await flow.wait_any('review', ['never', 'review']))",
        "see(await flow.wait('never', timeout_secs=0.002))",
        "await flow.sleep({name}, 0.002)",
        "if run.is_deployed and flow.added('scan'): await flow.step('scan', echo, {label})",
        "flow.removed('check') if run.is_deployed else await flow.step('check', echo, {label})",
    ],
    failing=[
        *(f"await flow.step({{name}}, fail, {{label}}, {error!r})" for error in ("declined", "key", "file")),
        "await flow.gather({name}, [child.spec({label}, each) for each in ('x', 'dead', 'y')])",
    ],
    compound=[
        "for item in range(2):\n{block}",
        "try:\n{risky}\nexcept Declined:\n{block}\nexcept Exception as error:\n    see(type(error).__name__)",
        "try:\n{block}\nfinally:\n{block}",
    ],
)

FULL = Grammar(
    simple=[
        *BASIC.simple,
        "see([*(await flow.step({name}, team, {label})).members])",
        "see(await flow.gather({name}, [child.spec({label}, each) for each in customers]))",
        "see(await flow.wait('review', Review))",
        "see(flow.added({name}))",
        "if flow.added({name}): see(await flow.step({name}, echo, {label}))",
        "flow.removed({name})",
        "see(await flow.start({name}, idle({label})))",
        "see(await flow.defer({name}, idle({label})))",
        "see(await flow.first({name}, [JobSpec('idle'), child.spec({label}, 'x')], timeout_secs=3600))",
        "see(await flow.gather({name}, [child.spec({label}, each) for each in ('dead', 'x')], partial=True))",
        "see(await flow.gather({name}, [JobSpec('idle')], partial=True, timeout_secs=0.02))",
        *["see(await flow.step({name}, load, {label}))"] * 4,
        *["if again: await flow.restart(again())"] * 2,
    ],
    failing=[
        *BASIC.failing,
        "await flow.step({name}, fail, {label}, 'outage')",
        "await flow.first({name}, [child.spec({label}, 'dead')] * 2)",
        "await flow.gather({name}, [JobSpec('idle')], timeout_secs=0.02)",
    ],
    compound=[
        *BASIC.compound,
        "for item in customers:\n{block}",
        "for item in await flow.step({name}, names, {label}):\n{block}",
        "try:\n{risky}\nexcept Exception as error:\n    see(details(error))\n{block}",
        "try:\n{risky}\nexcept Exception as error:\n    see(details(error))\nfinally:\n{block}",
    ],
)


def generate(rng, grammar=FULL):
    """Return a program that catches all its errors. Half of them wait for a deploy at some point."""
    labels = count()

    def statement(depth, may_raise):
        def fill(field):
            if field[1] == "name":
                return repr(rng.choice("ab"))
            if field[1] == "label":
                return f"f'{next(labels)} {{item}}'"
            block = [statement(depth + 1, may_raise or field[1] == "risky") for _ in range(rng.randint(1, 2))]
            return indent("\n".join(block), "    ")

        [templates] = rng.choices(grammar, weights=(3, 3 * may_raise, (3, 1, 0)[depth]))
        template = rng.choice(["", "say({label})\n"]) + rng.choice(templates) + rng.choice(["", "\nsay({label})"])
        return re.sub(r"{(name|label|block|risky)}", fill, template)

    statements = [statement(0, False) for _ in range(rng.randint(2, 4))]
    if rng.random() < 0.5:
        statements.insert(rng.randint(1, len(statements)), "if again: await flow.wait('deploy')")
    return "\n".join(["item = None", *statements, "await flow.step('end', echo, 'end')"])
