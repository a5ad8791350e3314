"""scripts/system-packages.sh on simulated systems, whose PATH has only stand-ins and a few basic tools."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

SCRIPT = Path(__file__).resolve().parents[2] / "scripts" / "system-packages.sh"


class System:
    """A Linux system with Python and make, but no compiler, package manager or cached RocksDB."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for tool in ("awk", "bash", "cp", "dirname", "env", "sort"):
            (folder / tool).symlink_to(shutil.which(tool))
        for script in (SCRIPT, SCRIPT.with_name("common.sh")):
            (folder / script.name).symlink_to(script)
        (folder / "Python.h").touch()
        self.add("uname", "echo Linux")
        self.add("id", "echo 0")
        self.add("make")
        self.add("python3", 'case "$2" in *sysconfig*) echo .;; esac')
        self.add("build-rocksdb.sh", "exit 1")

    def add(self, name: str, body: str = "") -> None:
        (self.folder / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.folder / name).chmod(0o755)

    def add_apt(self, versions: dict[str, str]) -> None:
        """Add an apt that offers these packages once its lists are updated."""
        cases = "".join(f"'^{name}$') echo Candidate: {version};;" for name, version in versions.items())
        self.add("apt-cache", f'[ ! -e lists ] || case "$2" in {cases} esac')
        self.add("apt-get", 'case "$*" in *update) : >lists;; *python3.11*) cp make python3.11;; esac')
        self.add("dpkg", r'printf "%s\n" "$4" "$2" | sort -cV 2>/dev/null')
        self.add("dpkg-query", "echo installed")

    def run(self, *arguments: str) -> tuple[int, str]:
        command, environment = [self.folder / SCRIPT.name, *arguments], {"PATH": str(self.folder)}
        result = subprocess.run(command, env=environment, cwd=self.folder, capture_output=True, text=True, check=False)
        return result.returncode, (result.stdout + result.stderr).replace("telha-queue: ", "").strip()


@pytest.fixture
def system(tmp_path: Path) -> System:
    return System(tmp_path)


def test_ubuntu_22_04_gets_newer_python_and_bundled_rocksdb(system: System) -> None:
    system.add("python3", "exit 1")
    system.add_apt({"librocksdb-dev": "6.11.4-3", "python3": "3.10.6-1", "python3.11": "3.11.0~rc1-1"})
    assert system.run() == (
        0,
        "installing g++ python3.11 python3.11-venv python3.11-dev cmake liblz4-dev libzstd-dev\n"
        "python3 is too old; create virtual environments with python3.11",
    )
    assert system.run("--python") == (0, "python3.11")


def test_ubuntu_24_04_gets_system_rocksdb_and_no_browser(system: System) -> None:
    system.add_apt({"librocksdb-dev": "8.9.1-2"})
    code, output = system.run("auto", "ldb", "chromium-headless-shell")
    assert code == 0
    assert output.startswith("apt has no chromium-headless-shell; browser tests are skipped")
    assert output.endswith("\ninstalling g++ librocksdb-dev rocksdb-tools")


@pytest.mark.parametrize(("version", "is_supported"), [("15+248", True), ("14+238", False)])
def test_postgresql_is_installed_if_new_enough(system: System, version: str, is_supported: bool) -> None:
    system.add_apt({"librocksdb-dev": "7.8.3-2", "postgresql": version})
    code, output = system.run("auto", "postgresql")
    assert code == 0
    assert output.endswith("installing g++ librocksdb-dev postgresql") == is_supported
    assert output.startswith("apt has no PostgreSQL 15 or newer") != is_supported


def test_cached_rocksdb_needs_only_compression_libraries(system: System) -> None:
    system.add_apt({"librocksdb-dev": "7.8.3-2"})
    system.add("build-rocksdb.sh")
    assert system.run() == (0, "installing g++ liblz4-dev libzstd-dev")


@pytest.mark.parametrize(
    "command",
    [
        "dnf install gcc-c++ cmake lz4-devel libzstd-devel",
        "zypper install gcc-c++ cmake liblz4-devel libzstd-devel",
        "pacman -S gcc cmake lz4 zstd",
        "apk add g++ linux-headers cmake lz4-dev zstd-dev",
    ],
)
def test_other_linux_systems_get_a_command(system: System, command: str) -> None:
    system.add(command.split()[0])
    assert system.run() == (1, f"packages are missing; run as root: {command}")


@pytest.mark.quick
def test_check_installs_nothing(system: System) -> None:
    system.add_apt({})
    assert system.run("--check", "system") == (
        1,
        "packages are missing; run as root: apt-get install g++ librocksdb-dev",
    )


@pytest.mark.quick
@pytest.mark.skipif(subprocess.getoutput("echo $BASH_VERSION") != "", reason="/bin/sh is bash")
def test_missing_bash_is_reported(system: System) -> None:
    (system.folder / "bash").unlink()
    code, output = system.run("--check")
    assert code == 1
    assert "apk add bash " in output


@pytest.mark.quick
def test_build_without_rocksdb_needs_only_a_compiler(system: System) -> None:
    system.add_apt({"librocksdb-dev": "7.8.3-2"})
    assert system.run("none") == (0, "installing g++")


def test_macos_uses_homebrew_without_sudo(system: System) -> None:
    system.add("uname", "echo Darwin")
    system.add("id", "echo 501")
    assert system.run() == (1, "the compiler is missing; run: xcode-select --install")
    system.add("xcode-select")
    system.add("c++", 'while read -r _; do :; done; [ -d "$CPATH/rocksdb" ]')
    assert system.run("system") == (1, "packages are missing; with Homebrew, run: brew install rocksdb")

    system.add("brew", 'if [ "$1" = --prefix ]; then echo homebrew; else echo brew "$@"; fi')
    assert system.run("--check")[0] == 1
    (system.folder / "python3").rename(system.folder / "newer")
    system.add("python3", "exit 1")  # Apple's is 3.9
    formulae = "python rocksdb postgresql@17"
    assert system.run("auto", "ldb", "postgresql") == (0, f"installing {formulae}\nbrew install --quiet {formulae}")

    (system.folder / "newer").rename(system.folder / "python3.14")
    for folder in ("include/rocksdb", "opt/postgresql@17/bin"):
        (system.folder / "homebrew" / folder).mkdir(parents=True)
    system.add("homebrew/opt/postgresql@17/bin/initdb")
    system.add("rocksdb_ldb")
    assert system.run("auto", "ldb", "postgresql") == (0, "")


def test_other_platforms_are_rejected(system: System) -> None:
    system.add("uname", "echo FreeBSD")
    code, output = system.run()
    assert (code, output.partition(":")[0]) == (1, "FreeBSD is not supported")


def test_promtool_is_installed_without_the_prometheus_service(system: System) -> None:
    system.add("c++", "while read -r _; do :; done")
    system.add_apt({"promtool": "2.53.3", "prometheus": "2.53.3"})
    assert system.run("system", "promtool") == (0, "installing promtool")

    system.add_apt({"prometheus": "2.42.0"})
    for tool in ("mktemp", "rm"):
        (system.folder / tool).symlink_to(shutil.which(tool))
    for tool in ("apt-get", "dpkg-deb", "install"):
        system.add(tool, f'echo {tool} "$@"')
    assert system.run("system", "promtool")[1].splitlines()[:3] == [
        "apt-get -qq download prometheus",
        "dpkg-deb --extract prometheus_*.deb .",
        "install usr/bin/promtool /usr/local/bin/promtool",
    ]
