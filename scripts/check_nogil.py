"""Checks that nogil code does not use the Python C API, by inspecting the C++ that Cython generates.

It searches every nogil function and every `with nogil:` block. Any C API name is a violation, except a few that are
plain C. So is any Cython performance hint, and any nogil region missing from the generated C++, because that code is
unused and cannot be checked.

    python scripts/check_nogil.py [source directory, default ext]
"""

from __future__ import annotations

import importlib.util
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
C_API = re.compile(r"\b(_?Py[A-Z_]\w*|__Pyx_\w+|__PYX_ERR)\b")
# Types, arithmetic helpers without checks, and reference-counting scaffolding that expands to nothing.
ALLOWED = re.compile(
    r"Py_(ssize_t|hash_t|UNUSED|uintptr_t|intptr_t)|__Pyx_(div|mod|pow)_\w+|__Pyx_RefNanny\w*"
    r"|__Pyx_pretend_to_initialize|__Pyx_FastGIL_(Remember|Forget)|__Pyx_FakeReference\w*"
)
LOCATION = re.compile(r'/\* "([^"]+)":(\d+)$')
COMMENT_OR_STRING = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"', re.DOTALL)
CYTHON_COMMENT_OR_STRING = re.compile(
    r"""#[^\n]*|\'\'\'.*?\'\'\'|\"\"\".*?\"\"\"|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*\"""", re.DOTALL
)
# A function is __pyx_f_<mangled module and class>_<name>, a method of a C++ class __pyx_t_<mangled class>::<name>.
DEFINITION = re.compile(r"^(?:\w[^;(]*[\s*&>])?(?:__pyx_f_(?:__pyx_fuse_\d+)*(\w+)|__pyx_t_(\w+::\w+))\(.*\) *\{$")
DECLARED_NOGIL = re.compile(r"^[^=(]*?\b(\w+)\s*\(.*\)[^()]*\bnogil\b[^()]*:$")


class Violation(NamedTuple):
    location: str
    problem: str

    def __str__(self) -> str:
        return f"{self.location}: {self.problem}"


def directives() -> dict[str, object]:
    """Return the Cython directives from setup.py, so that the checked code matches the real build."""
    spec = importlib.util.spec_from_file_location("telha_setup", ROOT / "setup.py")
    assert spec is not None
    assert spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return dict(module.DIRECTIVES)


def strip_matches(pattern: re.Pattern[str], source: str) -> str:
    """Remove every match of `pattern`, preserving line numbers."""
    return pattern.sub(lambda match: "\n" * match[0].count("\n"), source)


def logical_lines(source: str) -> Iterator[tuple[int, str]]:
    """Yield each statement on one line, with the number of the line that it starts on."""
    pending, start, depth = "", 0, 0
    for number, line in enumerate(strip_matches(CYTHON_COMMENT_OR_STRING, source).splitlines(), 1):
        start = start if pending else number
        pending = f"{pending} {line.strip()}" if pending else line.rstrip()
        depth += sum(map(line.count, "([{")) - sum(map(line.count, ")]}"))
        if depth <= 0:
            yield start, pending
            pending, depth = "", 0


def declared_nogil(path: Path, folder: Path, package: str) -> dict[str, str]:
    """Map the mangled name of each nogil function to its source location.

    A `with nogil:` block has no name in C++, so its key is its location.
    """
    parents = package.split(".") if path.suffix == ".pyx" else path.parent.relative_to(folder).parts
    mangled = "".join(f"{len(part)}{part}_" for part in (*parents, path.stem))
    locations, owner = {}, ""
    for number, line in logical_lines(path.read_text()):
        location = f"{path.name}:{number}"
        if line[:1].strip():
            python_class = re.match(r"cdef class (\w+)", line)
            cpp_class = re.match(r"cdef cppclass (\w+)", line)
            owner = f"{len(python_class[1])}{python_class[1]}_" if python_class else ""
            owner = f"{cpp_class[1]}::" if cpp_class else owner
        if function := DECLARED_NOGIL.match(line):
            locations[f"{mangled}{owner if line[0].isspace() else ''}{function[1]}"] = f"{location} {function[1]}"
        elif re.match(r"\s*with nogil\b", line):
            locations[location] = location
    return locations


def regions(cpp: str) -> Iterator[tuple[str, int, int]]:
    """Yield (key as in declared_nogil, first line, end line) of each generated function and each nogil block."""
    function, function_start, block, block_start, location = "", 0, "", 0, ""
    for number, line in enumerate(cpp.splitlines()):
        if match := LOCATION.search(line):
            location = f"{Path(match[1]).name}:{match[2]}"
        elif match := DEFINITION.match(line):
            function, function_start = match[1] or match[2], number
        elif line == "}" and function:
            yield function, function_start, number
            function = ""
        elif "__Pyx_FastGIL_Remember();" in line:
            block, block_start = location, number
        elif "__Pyx_FastGIL_Forget();" in line and block:
            yield block, block_start, number
            block = ""


def violations_in(cpp: str, nogil: dict[str, str], seen: set[str]) -> Iterator[Violation]:
    code = strip_matches(COMMENT_OR_STRING, cpp).splitlines()
    for key, start, end in regions(cpp):
        if key not in nogil:
            continue
        seen.add(key)
        used = {word for line in code[start:end] for word in C_API.findall(line) if not ALLOWED.fullmatch(word)}
        if used:
            region = "the `with nogil:` block" if key == nogil[key] else "the nogil function"
            yield Violation(nogil[key], f"{region} uses {', '.join(sorted(used))}")


def generate(package: str, folder: Path, path: Path) -> tuple[str, str | None]:
    """Run Cython over a module; return its stderr and the generated C++ (None on failure)."""
    options = [word for name, value in directives().items() for word in ("-X", f"{name}={value}")]
    output = folder / f"{path.stem}.cpp"
    command = [sys.executable, "-m", "cython", "--cplus", "-I", str(path.parent), "-I", str(path.parents[1]), *options]
    command += ["--module-name", f"{package}.{path.stem}", "-o", str(output), str(path)]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    return run.stderr, None if run.returncode else output.read_text()


def check(folder: Path, package: str = "telha_queue._internal") -> list[Violation]:
    """Run Cython over every module in the folder and return the violations."""
    modules = sorted(folder.glob("*.pyx"))
    if not modules:
        return [Violation(str(folder), "there is no .pyx file to check")]
    nogil: dict[str, str] = {}
    for path in sorted([*folder.rglob("*.pxd"), *modules]):
        nogil |= declared_nogil(path, folder, package)
    violations: list[Violation] = []
    seen: set[str] = set()
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        results = pool.map(partial(generate, package, Path(scratch)), modules)
        for path, (stderr, cpp) in zip(modules, results, strict=True):
            if cpp is None:
                return [Violation(path.name, f"Cython failed:\n{stderr}")]
            hints = re.findall(r"^performance hint: (?:.*/)?(\w+\.p[yx][xd]:\d+:\d+): (.*)$", stderr, re.MULTILINE)
            violations += [Violation(location, f"performance hint: {text}") for location, text in hints]
            violations += violations_in(cpp, nogil, seen)
    violations += [Violation(nogil[key], "is in no generated C++") for key in nogil if key not in seen]
    return list(dict.fromkeys(violations))  # an inline function is generated into every extension that uses it


def main() -> int:
    violations = check(Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT / "ext")
    for violation in violations:
        print(violation)
    print(f"nogil check: {len(violations)} violation(s)" if violations else "nogil check: clean")
    return bool(violations)


if __name__ == "__main__":
    sys.exit(main())
