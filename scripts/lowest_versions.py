"""Print pip constraints that pin each build and runtime dependency to the minimum declared in pyproject.toml."""

import re
import tomllib
from pathlib import Path

DEVELOPMENT_EXTRAS = {"test", "dev", "bench", "peers"}

project = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text())
extras = project["project"]["optional-dependencies"]
runtime = [requirement for extra in extras.keys() - DEVELOPMENT_EXTRAS for requirement in extras[extra]]
for requirement in sorted(runtime + project["build-system"]["requires"]):
    if match := re.match(r"([\w-]+)>=([\d.]+)", requirement):
        print(f"{match[1]}=={match[2]}")
