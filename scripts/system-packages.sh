#!/usr/bin/env bash
# Installs missing build dependencies with apt. Exits quickly if none is missing.
#
#   scripts/system-packages.sh [system|bundled] [PROGRAM|LIBRARY...]
#
#   system|bundled   the RocksDB that the build will link; default: system
#   PROGRAM          an additional program, provided by the package of the same name
#   LIBRARY          an additional library package; its name must start with "lib"
#
#   PYTHON           environment variable: the interpreter that will run the queue; default: python3
set -euo pipefail

mode=${1:-system}
python=${PYTHON:-python3}
missing=()
libraries=()

fail() { echo "telha-queue: $*" >&2; exit 1; }
need() { command -v "$1" >/dev/null || missing+=("$2"); }
need_package() {
    [ "$(dpkg-query --show --showformat='${db:Status-Status}' "$1" 2>/dev/null)" = installed ] || missing+=("$1")
}

need make make
need c++ g++
for name in "${@:2}"; do
    case "$name" in
        lib*) libraries+=("$name") ;;
        *) need "$name" "$name" ;;
    esac
done
# Probe the interpreter instead of dpkg: a Python installed without apt ships its own venv module and headers.
if command -v "$python" >/dev/null; then
    "$python" -c 'import sys; sys.exit(sys.version_info < (3, 11))' ||
        fail "$("$python" --version) is too old; Python 3.11 or newer is needed (make PYTHON=/path/to/python3 ...)"
    "$python" -c 'import ensurepip, venv' 2>/dev/null || missing+=(python3-venv)
    "$python" -c 'import os, sysconfig as s, sys; sys.exit(not os.path.exists(s.get_path("include") + "/Python.h"))' ||
        missing+=(python3-dev)
else
    missing+=(python3 python3-venv python3-dev)
fi

if command -v dpkg-query >/dev/null; then
    case "$mode" in
        system) need_package librocksdb-dev; need ldb rocksdb-tools ;; # the tests read the store with ldb
        bundled) need cmake cmake; need_package liblz4-dev; need_package libzstd-dev ;;
        *) fail "TELHA_ROCKSDB is '$mode'; it must be system or bundled" ;;
    esac
    for name in "${libraries[@]}"; do need_package "$name"; done
elif [ ${#missing[@]} -eq 0 ]; then
    exit 0 # libraries cannot be checked without dpkg; the compiler will report any that is missing
fi
[ ${#missing[@]} -gt 0 ] || exit 0

command -v apt-get >/dev/null ||
    fail "apt-get not found; install the RocksDB development files and the equivalents of Debian's ${missing[*]}"
as_root=()
if [ "$(id -u)" -ne 0 ]; then
    command -v sudo >/dev/null || fail "please run as root: apt-get install ${missing[*]}"
    as_root=(sudo)
fi
echo "telha-queue: installing ${missing[*]}" >&2
install=("${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300)
{
    # The package lists may be missing (in a fresh container) or stale. On failure, update them and retry.
    "${install[@]}" install --yes --no-install-recommends "${missing[@]}" 2>/dev/null ||
        { "${install[@]}" update && "${install[@]}" install --yes --no-install-recommends "${missing[@]}"; }
} >/dev/null || fail "apt could not install: ${missing[*]}"
command -v "$python" >/dev/null || fail "$python is still missing after the installation"
"$python" -c 'import sys; sys.exit(sys.version_info < (3, 11))' ||
    fail "$("$python" --version) is too old; Python 3.11 or newer is needed (make PYTHON=/path/to/python3 ...)"
