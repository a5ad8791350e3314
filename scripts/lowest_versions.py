"""Print pip constraints that pin each build and runtime dependency to the minimum declared in pyproject.toml."""

import re
import sys
import tomllib
from pathlib import Path

DEVELOPMENT_EXTRAS = {"bench", "dev", "docs", "peers", "test", "typecheck", "wheels"}
TEST_MINIMUMS = {"anyio": "4.10"}  # the test tools cannot be installed with the declared minimum

project = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text())
extras = project["project"]["optional-dependencies"]
runtime = [requirement for extra in extras.keys() - DEVELOPMENT_EXTRAS for requirement in extras[extra]]
for requirement in sorted({*runtime, *project["build-system"]["requires"]}):
    if match := re.match(r"([\w.-]+)(?:\[.*\])?>=([\d.]+)", requirement):  # a constraint cannot name extras
        print(f"{match[1]}=={TEST_MINIMUMS.get(match[1], match[2])}")
    elif not requirement.startswith("telha-queue["):
        sys.exit(f"telha-queue: the requirement {requirement!r} has no minimum version; declare one with >=")
