"""Print pip constraints that pin each build and runtime dependency to the minimum declared in pyproject.toml.

The arguments name extras; the default is all that users install. Where their minimums differ, the highest applies.
"""

import re
import sys
import tomllib
from collections.abc import Iterator
from pathlib import Path

DEVELOPMENT_EXTRAS = {"bench", "dev", "docs", "peers", "test", "test-examples", "typecheck", "wheels"}
TEST_MINIMUMS = ["anyio>=4.10"]  # the test tools cannot be installed with the declared minimum

PROJECT = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text())
EXTRAS = PROJECT["project"]["optional-dependencies"]


def minimums(requirements: list[str]) -> Iterator[tuple[str, str]]:
    """Yield the name and minimum version of each requirement, including those of the extras that it refers to."""
    for requirement in requirements:
        if included := re.fullmatch(r"telha-queue\[(.+)\]", requirement):
            for extra in included[1].split(","):
                yield from minimums(EXTRAS[extra])
        elif match := re.match(r"([\w.-]+)(?:\[.*\])?>=([\d.]+)", requirement):  # a constraint cannot name extras
            yield match[1], match[2]
        else:
            sys.exit(f"telha-queue: the requirement {requirement!r} has no minimum version; declare one with >=")


if __name__ == "__main__":
    extras = ",".join(sys.argv[1:] or EXTRAS.keys() - DEVELOPMENT_EXTRAS)
    found = minimums([f"telha-queue[{extras}]", *PROJECT["build-system"]["requires"], *TEST_MINIMUMS])
    for name, version in dict(sorted(found, key=lambda each: (each[0], [*map(int, each[1].split("."))]))).items():
        print(f"{name}=={version}")
