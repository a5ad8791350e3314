"""Compiles the extension modules. Package metadata and tool settings are in pyproject.toml.

TELHA_ROCKSDB=auto|system|bundled which RocksDB to link. The default, auto, uses the bundled one if it is cached,
                                  otherwise a usable system one, and otherwise builds the bundled one
TELHA_ROCKSDB=none                omit RocksDB, and with it queue directories. The only choice on Windows
TELHA_ROCKSDB_PREFIX=DIR          use the system RocksDB in DIR/include and DIR/lib, such as a conda environment;
                                  if DIR has a newer libstdc++ than the system, run with LD_LIBRARY_PATH=DIR/lib
TELHA_BUNDLED_PREFIX=DIR          take the bundled RocksDB from DIR, as printed by build-rocksdb.sh --profiled
TELHA_LICENSES=DIR                copy the licenses in DIR into the wheel, for libraries other than RocksDB
TELHA_PORTABLE=1                  on Linux, compile the code that macOS uses, to test it
TELHA_CXXFLAGS=-O0                compiler options that follow, and so override, the default ones
TELHA_SANITIZE=address,undefined  instrument the extensions
TELHA_PROFILE=generate|use        record or apply a GCC profile of the engine, kept in the build directory
TELHA_WERROR=1                    C++ and Cython warnings are errors
TELHA_BUILD=build                 build directory; use a separate one to avoid invalidating other builds
TELHA_COMPILE=0                   skip the extensions, for an editable install where they are already built in place
TELHA_ANNOTATE=1                  write Cython's annotated listings to build/annotate/
"""

import os
import platform
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import tomllib
from contextlib import suppress
from pathlib import Path

from setuptools import Extension, setup
from setuptools.command.bdist_wheel import bdist_wheel
from setuptools.command.build_ext import build_ext

TARGET = sysconfig.get_platform()  # a cross-build sets _PYTHON_HOST_PLATFORM
IS_MACOS, IS_WINDOWS = TARGET.startswith("macosx"), TARGET.startswith(("win", "mingw"))
MODE = os.environ.get("TELHA_ROCKSDB") or ("none" if IS_WINDOWS else "auto")
MIN_ROCKSDB = "7.8" if platform.libc_ver()[0] == "glibc" else "8.10"  # see ext/storage/process.hpp
PREFIX = os.environ.get("TELHA_ROCKSDB_PREFIX")
BUNDLED_PREFIX = os.environ.get("TELHA_BUNDLED_PREFIX")
SANITIZE = os.environ.get("TELHA_SANITIZE", "")
PROFILE = os.environ.get("TELHA_PROFILE", "")
WERROR = os.environ.get("TELHA_WERROR") == "1"
ANNOTATE = os.environ.get("TELHA_ANNOTATE") == "1"
BUILD = os.environ.get("TELHA_BUILD") or "build"
GENERATED = "build/annotate" if ANNOTATE else "build/werror" if WERROR else f"{BUILD}/cython"
# Slowest to compile first, to shorten parallel builds.
MODULES = (
    "_rocks", "_codec", "_facade", "_postgres", "_loop", "_channel", "_keeper", "_worker", "_pool", "_typed", "_wire",
    "_arguments", "_forks",
)  # fmt: skip
DIRECTORY_MODULES = ("_rocks", "_loop", "_channel", "_pool")
OMITTED = (DIRECTORY_MODULES if MODE == "none" else ()) + (("_forks",) if IS_WINDOWS else ())
EXT = Path("ext")
PACKAGE = "telha_queue._internal"
CYTHON_PACKAGES = ("cpython", "cython", "libc", "libcpp", "posix")
ROCKSDB_SCRIPT = "scripts/build-rocksdb.sh"
PACKAGES_SCRIPT = "scripts/system-packages.sh"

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
FLAGS += ["-DTELHA_PORTABLE"] * (os.environ.get("TELHA_PORTABLE") == "1")
LINK_FLAGS = ["-pthread"]
if IS_WINDOWS:
    FLAGS.append("-DMS_WIN64")
    LINK_FLAGS.append("-static")  # users have no MinGW runtime libraries
if IS_MACOS:
    FLAGS.append("-Wno-sign-conversion")  # unlike GCC, Clang includes it in -Wconversion
    os.environ.setdefault("MACOSX_DEPLOYMENT_TARGET", "14.0")  # Python's may predate C++20's library and OFD locks
if SANITIZE:
    LINK_FLAGS.append(f"-fsanitize={SANITIZE}")
    FLAGS += [LINK_FLAGS[-1], "-fno-omit-frame-pointer", "-g1", "-O1"]  # higher levels take ten minutes to compile
FLAGS += shlex.split(os.environ.get("TELHA_CXXFLAGS", ""))
PROFILE_FLAGS = {
    "": [],
    "generate": ["-fprofile-generate"],
    # Correction: threads race on the counters. Partial training: functions that never ran are not optimized for size.
    "use": ["-fprofile-use", "-fprofile-correction", "-fprofile-partial-training", "-Werror=missing-profile"],
}
CXX = shlex.split(os.environ.get("CXX") or sysconfig.get_config_var("CXX") or "g++")


def compiles(program: str, *flags: str) -> bool:
    command = [*CXX, *FLAGS, *flags, "-fsyntax-only", "-x", "c++", "-"]
    return subprocess.run(command, input=program, text=True, capture_output=True, check=False).returncode == 0


def find_library(name: str) -> Path | None:
    """Ask the compiler where a library is; it echoes the bare name when it finds none."""
    command = [*CXX, f"-print-file-name={name}"]
    path = Path(subprocess.run(command, text=True, capture_output=True, check=True).stdout.strip())
    return path if path.is_absolute() else None


def homebrew_prefix() -> str | None:
    """Return Homebrew's directory on macOS. The compiler does not search it on Apple silicon."""
    if not IS_MACOS or not shutil.which("brew"):
        return None
    return subprocess.run(["brew", "--prefix"], text=True, capture_output=True, check=False).stdout.strip() or None


def announce(message: str) -> None:
    """Print a message, on the terminal too if output is captured: pip and uv show build output only after a failure."""
    sys.stderr.write(f"telha-queue: {message}\n")
    if not sys.stderr.isatty():
        with suppress(OSError), open(os.open(os.ctermid(), os.O_WRONLY), "w") as terminal:
            terminal.write(f"\ntelha-queue: {message}\n")


def missing_packages(mode: str) -> str:
    """Return a message with the command that installs this system's missing build dependencies, or "" if none."""
    if IS_WINDOWS:
        return "install MinGW-w64 and add its g++ to PATH; Visual C++ is not supported"
    environment = {**os.environ, "PYTHON": sys.executable, "CXX": " ".join(CXX)}
    command = [PACKAGES_SCRIPT, "--check", mode]
    result = subprocess.run(command, env=environment, text=True, capture_output=True, check=False)
    return result.stderr.strip() if result.returncode else ""


def system_rocksdb(prefix: str | None, includes: list[str]) -> Path | None:
    """Return the system's RocksDB library, or None if it is missing, lacks headers or is too old."""
    name = "librocksdb.dylib" if IS_MACOS else "librocksdb.so"
    library = Path(prefix, "lib", name) if prefix else find_library(name)
    major, minor = map(int, MIN_ROCKSDB.split("."))
    probe = f"#include <rocksdb/version.h>\nstatic_assert(ROCKSDB_MAJOR * 100 + ROCKSDB_MINOR >= {major}{minor:02});\n"
    return library if library and library.exists() and compiles(probe, *includes) else None


def cached_rocksdb() -> str:
    """Return the directory of the bundled RocksDB, or "" if it has not been built."""
    return subprocess.run([ROCKSDB_SCRIPT, "--where"], text=True, capture_output=True, check=False).stdout.strip()


def build_rocksdb() -> str:
    """Build the bundled RocksDB and return its directory."""
    reason = "TELHA_ROCKSDB is bundled" if MODE == "bundled" else f"no system RocksDB {MIN_ROCKSDB} or newer was found"
    if missing := missing_packages("bundled"):
        sys.exit(f"telha-queue: {reason}, and the bundled RocksDB cannot be built yet\n{missing}")
    announce(f"{reason}; building the bundled RocksDB (about 4 minutes on 2 CPUs, cached for later installations)")
    if subprocess.run([ROCKSDB_SCRIPT], stdout=subprocess.DEVNULL, check=False).returncode:
        sys.exit(
            "telha-queue: the bundled RocksDB was not built; "
            f"fix the error above, or install RocksDB {MIN_ROCKSDB} or newer"
        )
    return cached_rocksdb()


def rocksdb_options() -> dict[str, list]:
    """Return the Extension options for linking RocksDB, building it if necessary, or exit with a remedy."""
    system = PREFIX or homebrew_prefix()
    includes = ["-isystem", f"{system}/include"] if system else []
    library = system_rocksdb(system, includes)
    if MODE == "bundled" or (MODE == "auto" and not PREFIX and (cached_rocksdb() or not library)):
        prefix = BUNDLED_PREFIX or cached_rocksdb() or build_rocksdb()
        # Hiding its symbols avoids clashes with another RocksDB in the process.
        hide = "-exported_symbol,_PyInit__rocks,-dead_strip" if IS_MACOS else "--exclude-libs,ALL,--gc-sections"
        return {
            "extra_compile_args": ["-isystem", f"{prefix}/include"],
            "extra_objects": [f"{prefix}/lib/librocksdb.a"],
            "extra_link_args": [f"-Wl,{hide}"],
            "library_dirs": [f"{system}/lib"] if system and IS_MACOS else [],
            "libraries": ["lz4", "zstd"],  # shared: Debian's libzstd.a cannot be linked into a shared object
            "define_macros": [("TELHA_ROCKSDB_MODE", '"bundled"'), ("TELHA_ROCKSDB_ASSERTS", "0")],
        }
    if library is None:
        sys.exit(
            f"telha-queue: RocksDB {MIN_ROCKSDB} or newer was not found in {system or 'the system directories'}; "
            "install it with its headers, or set TELHA_ROCKSDB=bundled"
        )
    # A RocksDB built with assertions aborts on some errors instead of returning them, so record which kind is linked.
    asserts = str(int((b"__assert_rtn" if IS_MACOS else b"__assert_fail") in library.read_bytes()))
    macros = [("TELHA_ROCKSDB_MODE", '"system"'), ("TELHA_ROCKSDB_ASSERTS", asserts)]
    return {
        "extra_compile_args": includes,
        "extra_objects": [str(library)],
        "runtime_library_dirs": [str(library.parent)] if system else [],
        "define_macros": macros,
    }


def contains_rocksdb(ext: Extension) -> bool:
    return any(path.endswith("librocksdb.a") for path in ext.extra_objects)


def check_rocksdb_symbols(module: str) -> None:
    """Exit if a module uses a part of RocksDB that the bundled library omits.

    The linker cannot report this: it must allow undefined symbols, because the interpreter provides Python's.
    """
    nm = subprocess.run([*CXX, "-print-prog-name=nm"], text=True, stdout=subprocess.PIPE, check=True).stdout.strip()
    command = [nm, "--dynamic", "--undefined-only", "--demangle", module]
    symbols = subprocess.run(command, text=True, stdout=subprocess.PIPE, check=True).stdout
    if missing := re.findall(r"^ +U (.*rocksdb.*)", symbols, re.MULTILINE | re.IGNORECASE):
        sys.exit(
            "telha-queue: the bundled RocksDB omits these symbols; add their source files to `required` in "
            "scripts/rocksdb.cmake:\n  " + "\n  ".join(missing)
        )


class BuildExt(build_ext):
    """Defers toolchain checks and Cython to compile time, so that metadata and sdist builds need neither."""

    def run(self) -> None:
        if MODE not in ("auto", "system", "bundled", "none"):
            sys.exit(f"telha-queue: TELHA_ROCKSDB is {MODE!r}; it must be auto, system, bundled or none")
        if IS_WINDOWS and MODE != "none":
            sys.exit("telha-queue: Windows has no queue directories; unset TELHA_ROCKSDB, or use WSL 2")
        if PROFILE not in PROFILE_FLAGS:
            sys.exit(f"telha-queue: TELHA_PROFILE is {PROFILE!r}; it must be generate, use or unset")
        if not CXX or not shutil.which(CXX[0]):
            sys.exit(f"telha-queue: C++ compiler {shlex.join(CXX)} not found\n{missing_packages(MODE)}")
        if SANITIZE and not compiles(""):
            sys.exit(f"telha-queue: {CXX[0]} rejects TELHA_SANITIZE={SANITIZE}; use address,undefined or thread")
        if not compiles("#include <span>\nstd::span<int> s;\n"):
            sys.exit(f"telha-queue: {CXX[0]} does not compile C++20; install g++ 11 or newer")
        if not compiles("#include <Python.h>\n"):
            sys.exit(f"telha-queue: Python.h not found\n{missing_packages(MODE)}")
        rocks = {} if MODE == "none" else rocksdb_options()
        for arguments in ("extra_compile_args", "extra_link_args"):
            rocks.setdefault(arguments, []).extend(PROFILE_FLAGS[PROFILE])
        from Cython.Build import cythonize
        from Cython.Compiler import Options

        Options.warning_errors = WERROR
        for ext in self.extensions:
            discard_stale_cpp(ext)
        generated = cythonize(
            [Extension(ext.name, ext.sources, language="c++") for ext in self.extensions], include_path=["ext", "."],
            build_dir=GENERATED, compiler_directives=DIRECTIVES, annotate=ANNOTATE, force=ANNOTATE, quiet=True,
        )  # fmt: skip
        # Cython copies headers next to its output. Delete the copies, which would defeat "#pragma once".
        for header in Path(GENERATED).rglob("*.hpp"):
            header.unlink()
        for ext, cpp in zip(self.extensions, generated, strict=True):
            options = rocks if ext.name.endswith("._rocks") else {}
            # The extension depends on this file, so rewriting it when the mode or flags change triggers a rebuild.
            configuration = Path(GENERATED, f"{ext.name}.txt")
            text = f"{CXX} {FLAGS} {LINK_FLAGS} {options}\n"
            if not configuration.exists() or configuration.read_text() != text:
                configuration.write_text(text)
            ext.sources = cpp.sources
            ext.depends = [*ext.depends, str(configuration)]
            ext.extra_compile_args, ext.extra_link_args = list(FLAGS), list(LINK_FLAGS)
            for attribute, values in options.items():
                setattr(ext, attribute, [*getattr(ext, attribute), *values])
        for name in OMITTED:  # an earlier build's module would otherwise be packaged
            Path(self.get_ext_fullpath(f"{PACKAGE}.{name}")).unlink(missing_ok=True)
        super().run()

    def build_extension(self, ext: Extension) -> None:
        """Discard the output of an interrupted build, which may be truncated but has a current timestamp."""
        marker = Path(self.build_temp, f"{ext.name}.incomplete")
        if marker.exists():
            Path(self.get_ext_fullpath(ext.name)).unlink(missing_ok=True)
        marker.parent.mkdir(parents=True, exist_ok=True)
        marker.touch()
        super().build_extension(ext)
        if not IS_MACOS and contains_rocksdb(ext):
            check_rocksdb_symbols(self.get_ext_fullpath(ext.name))
        marker.unlink(missing_ok=True)

    def copy_file(self, infile: str, outfile: str, *args, **kwargs) -> tuple[str, bool]:
        """Copy a module into the source tree, replacing a truncated copy even if that is newer."""
        if Path(outfile).exists() and Path(outfile).stat().st_size != Path(infile).stat().st_size:
            Path(outfile).unlink()
        return super().copy_file(infile, outfile, *args, **kwargs)


class BuildWheel(bdist_wheel):
    """Adds the licenses of the libraries that the modules contain. A source install also goes through a wheel."""

    def write_wheelfile(self, wheelfile_base: str, *args, **kwargs) -> None:
        """Unlike `egg2dist`, this always runs after compilation, when a RocksDB has been chosen."""
        super().write_wheelfile(wheelfile_base, *args, **kwargs)
        licenses = Path(wheelfile_base, "licenses")
        if any(map(contains_rocksdb, self.distribution.ext_modules)):
            source = subprocess.run([ROCKSDB_SCRIPT, "--licenses"], text=True, stdout=subprocess.PIPE, check=True)
            shutil.copytree(source.stdout.strip(), licenses / "rocksdb")
        if others := os.environ.get("TELHA_LICENSES"):
            shutil.copytree(others, licenses, dirs_exist_ok=True)


def direct_dependencies(path: Path) -> set[Path]:
    """Return the project files that a source file includes or cimports, or exit if one is missing."""
    text = path.read_text()
    paths = {EXT / name for name in re.findall(r'^ *(?:#include|cdef extern from) "(.+?\.hpp)"', text, re.MULTILINE)}
    for module in re.findall(r"^(?:cimport |from (?=\S+ cimport ))(\S+)", text, re.MULTILINE):
        parts = module.split(".")
        if parts[0] not in CYTHON_PACKAGES:
            paths.add((EXT.parent if parts[0] == "telha_queue" else EXT).joinpath(*parts).with_suffix(".pxd"))
    if missing := sorted(str(each) for each in paths if not (Path(__file__).parent / each).exists()):
        sys.exit(f"telha-queue: {path} needs {', '.join(missing)}; restore the file, or correct the include or cimport")
    return paths


def extension(name: str) -> Extension:
    """Describe a module. It depends on its own .pxd file, if any, and on all that the two include or cimport."""
    source = EXT / f"{name}.pyx"
    depends, pending = set(), {source, *Path(*PACKAGE.split(".")).glob(f"{name}.pxd")}
    while pending:
        depends |= pending
        pending = set().union(*map(direct_dependencies, pending)) - depends
    return Extension(
        f"{PACKAGE}.{name}", [str(source)], language="c++", include_dirs=[str(EXT)], depends=sorted(map(str, depends))
    )


def discard_stale_cpp(ext: Extension) -> None:
    """Make Cython translate a module again if a .pxd file is newer. It overlooks one that is not beside the .pyx."""
    cpp = Path(GENERATED, ext.sources[0]).with_suffix(".cpp")
    declarations = [Path(path) for path in ext.depends if path.endswith(".pxd")]
    if cpp.exists() and any(path.stat().st_mtime > cpp.stat().st_mtime for path in declarations):
        cpp.unlink()


def long_description() -> str:
    """Return the README for PyPI, where a relative link or image would be broken. It needs the repository's address."""
    readme = Path("README.md").read_text(encoding="utf-8")
    project = tomllib.loads(Path("pyproject.toml").read_text(encoding="utf-8"))["project"]
    repository = project.get("urls", {}).get("Repository")
    if repository is None:
        return readme

    def absolute(link: re.Match[str]) -> str:
        view = "raw" if link["text"].startswith("!") else "blob"
        return f"{link['text']}({repository.rstrip('/')}/{view}/v{project['version']}/{link['path']})"

    return re.sub(r"(?P<text>!?\[[^]]*\])\((?P<path>[^#:)][^:)]*)\)", absolute, readme)


if __name__ == "__main__":
    if not (TARGET.startswith("linux") or IS_MACOS or IS_WINDOWS):
        sys.exit(f"telha-queue: {TARGET} is not supported; use Linux, macOS or Windows, for example in a VM")
    names = [name for name in MODULES if name not in OMITTED and os.environ.get("TELHA_COMPILE") != "0"]
    compiler = {"compiler": "mingw32"} if os.name == "nt" else {}
    setup(
        long_description=long_description(),
        long_description_content_type="text/markdown",
        ext_modules=[extension(name) for name in names],
        cmdclass={"build_ext": BuildExt, "bdist_wheel": BuildWheel},
        options={"build": {"build_base": BUILD}, "build_ext": {"parallel": os.cpu_count(), **compiler}},
    )
