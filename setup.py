"""Compiles the extension modules. Package metadata and tool settings are in pyproject.toml.

TELHA_ROCKSDB=system|bundled      which RocksDB to link; scripts/build-rocksdb.sh builds the bundled one
TELHA_ROCKSDB_PREFIX=DIR          use the system RocksDB in DIR/include and DIR/lib, such as a conda environment;
                                  if DIR has a newer libstdc++ than the system, run with LD_LIBRARY_PATH=DIR/lib
TELHA_SANITIZE=address,undefined  instrument the extensions
TELHA_WERROR=1                    C++ and Cython warnings are errors
TELHA_BUILD=build                 build directory; use a separate one to avoid invalidating other builds
TELHA_COMPILE=0                   skip the extensions, for an editable install where they are already built in place
TELHA_ANNOTATE=1                  write Cython's annotated listings to build/annotate/
"""

import os
import shlex
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

from setuptools import Extension, setup
from setuptools.command.build_ext import build_ext

MODE = os.environ.get("TELHA_ROCKSDB") or "system"
PREFIX = os.environ.get("TELHA_ROCKSDB_PREFIX")
SANITIZE = os.environ.get("TELHA_SANITIZE", "")
WERROR = os.environ.get("TELHA_WERROR") == "1"
ANNOTATE = os.environ.get("TELHA_ANNOTATE") == "1"
BUILD = os.environ.get("TELHA_BUILD") or "build"
GENERATED = "build/annotate" if ANNOTATE else "build/werror" if WERROR else f"{BUILD}/cython"
# Slowest to compile first, to shorten parallel builds.
MODULES = ("_rocks", "_codec", "_facade", "_keeper", "_wire") if os.environ.get("TELHA_COMPILE") != "0" else ()
ROCKSDB_SCRIPT = "scripts/build-rocksdb.sh"

DIRECTIVES = {
    "language_level": 3,
    "auto_pickle": False,  # this and autotestdict would add attributes that the stubs do not declare
    "autotestdict": False,
    "embedsignature": False,  # signatures live in the .pyi files
    "boundscheck": False,  # lengths are checked once, at the boundary; the checks would need the GIL
    "wraparound": False,
    "cdivision": True,  # no divisor is zero or negative, and the check would need the GIL
}
# Python's headers are included with -isystem, so that warnings apply only to our code.
FLAGS = ["-std=c++20", "-O2", "-g0", "-Wall", "-Wextra", "-Wconversion", "-fvisibility=hidden"]
FLAGS += ["-isystem", sysconfig.get_path("include"), *["-Werror"] * WERROR]
LINK_FLAGS = ["-pthread"]
if SANITIZE:
    LINK_FLAGS.append(f"-fsanitize={SANITIZE}")
    FLAGS += [LINK_FLAGS[-1], "-fno-omit-frame-pointer", "-g1", "-O1"]  # higher levels take ten minutes to compile
CXX = shlex.split(os.environ.get("CXX") or sysconfig.get_config_var("CXX") or "c++")


def compiles(program: str, *flags: str) -> bool:
    command = [*CXX, *FLAGS, *flags, "-fsyntax-only", "-x", "c++", "-"]
    return subprocess.run(command, input=program, text=True, capture_output=True, check=False).returncode == 0


def find_library(name: str) -> Path | None:
    """Ask the compiler where a library is; it echoes the bare name when it finds none."""
    command = [*CXX, f"-print-file-name={name}"]
    path = Path(subprocess.run(command, text=True, capture_output=True, check=True).stdout.strip())
    return path if path.is_absolute() else None


def rocksdb_options() -> dict[str, list]:
    """Return the Extension options for linking RocksDB, or exit with a one-line remedy if it is missing."""
    if MODE == "bundled":
        prefix = subprocess.run([ROCKSDB_SCRIPT, "--where"], text=True, capture_output=True, check=False).stdout.strip()
        if not prefix:
            sys.exit('telha-queue: the bundled RocksDB is not built yet; run "make rocksdb" first')
        return {
            "extra_compile_args": ["-isystem", f"{prefix}/include"],
            "extra_objects": [f"{prefix}/lib/librocksdb.a"],
            "extra_link_args": ["-Wl,--exclude-libs,ALL"],  # avoid symbol clashes with another RocksDB in the process
            "libraries": ["lz4", "zstd"],  # shared: Debian's libzstd.a cannot be linked into a shared object
            "define_macros": [("TELHA_ROCKSDB_MODE", '"bundled"'), ("TELHA_ROCKSDB_ASSERTS", "0")],
        }
    if MODE != "system":
        sys.exit(f"telha-queue: TELHA_ROCKSDB is {MODE!r}; it must be system or bundled")
    library = Path(PREFIX, "lib/librocksdb.so") if PREFIX else find_library("librocksdb.so")
    includes = ["-isystem", f"{PREFIX}/include"] if PREFIX else []
    if library is None or not library.exists() or not compiles("#include <rocksdb/version.h>\n", *includes):
        sys.exit(
            "telha-queue: RocksDB headers not found; install librocksdb-dev (Debian/Ubuntu), "
            'or build the bundled one with "make rocksdb" and set TELHA_ROCKSDB=bundled'
        )
    # A RocksDB built with assertions aborts on some errors instead of returning them, so record which kind is linked.
    asserts = str(int(b"__assert_fail" in library.read_bytes()))
    macros = [("TELHA_ROCKSDB_MODE", '"system"'), ("TELHA_ROCKSDB_ASSERTS", asserts)]
    return {
        "extra_compile_args": includes,
        "extra_objects": [str(library)],
        "runtime_library_dirs": [str(library.parent)] if PREFIX else [],
        "define_macros": macros,
    }


class BuildExt(build_ext):
    """Defers toolchain checks and Cython to compile time, so that metadata and sdist builds need neither."""

    def run(self) -> None:
        if not CXX or not shutil.which(CXX[0]):
            sys.exit("telha-queue: no C++ compiler found; install g++ (Debian/Ubuntu)")
        if not compiles("#include <span>\nstd::span<int> s;\n"):
            sys.exit(f"telha-queue: {CXX[0]} does not compile C++20; install g++ 11 or newer")
        if not compiles("#include <Python.h>\n"):
            sys.exit("telha-queue: Python.h not found; install python3-dev (Debian/Ubuntu)")
        rocks = rocksdb_options()
        from Cython.Build import cythonize
        from Cython.Compiler import Options

        Options.warning_errors = WERROR
        generated = cythonize(
            [Extension(ext.name, ext.sources, language="c++") for ext in self.extensions], include_path=["ext", "."],
            build_dir=GENERATED, compiler_directives=DIRECTIVES, annotate=ANNOTATE, force=ANNOTATE, quiet=True,
        )  # fmt: skip
        # Cython copies headers next to its output. Delete the copies, which would defeat "#pragma once".
        for header in Path(GENERATED).rglob("*.hpp"):
            header.unlink()
        # The extensions depend on this file, so rewriting it when the mode or flags change triggers a rebuild.
        configuration = Path(GENERATED, "configuration.txt")
        text = f"{CXX} {FLAGS} {LINK_FLAGS} {rocks}\n"
        if not configuration.exists() or configuration.read_text() != text:
            configuration.write_text(text)
        for ext, cpp in zip(self.extensions, generated, strict=True):
            ext.sources = cpp.sources
            ext.depends = [*ext.depends, str(configuration)]
            ext.extra_compile_args, ext.extra_link_args = list(FLAGS), list(LINK_FLAGS)
            for attribute, values in rocks.items() if ext.name.endswith("._rocks") else ():
                setattr(ext, attribute, [*getattr(ext, attribute), *values])
        super().run()


def extension(name: str) -> Extension:
    depends = sorted(str(path) for path in Path("ext").rglob("*") if path.suffix in (".pxd", ".hpp", ".pyx"))
    depends += map(str, sorted(Path("telha_queue").glob("*.pxd")))
    depends.append(ROCKSDB_SCRIPT)
    return Extension(f"telha_queue.{name}", [f"ext/{name}.pyx"], language="c++", include_dirs=["ext"], depends=depends)


if __name__ == "__main__":
    setup(
        ext_modules=[extension(name) for name in MODULES],
        cmdclass={"build_ext": BuildExt},
        options={"build": {"build_base": BUILD}, "build_ext": {"parallel": os.cpu_count()}},
    )
