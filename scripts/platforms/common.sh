# shellcheck shell=bash
# Functions for building and checking other platforms. Sourcing this file changes to the root of the checkout.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
. scripts/common.sh

root=$PWD
export PATH=$root/.venv/bin:$PATH PIP_DISABLE_PIP_VERSION_CHECK=1
unset PYTHONDONTWRITEBYTECODE
work=$(mktemp -d /tmp/telha.XXXXXX) # short enough for a socket's path
trap 'rm -rf "$work"' EXIT

# cached DIRECTORY COMMAND...: runs the command, which fills the directory, unless it has succeeded before.
cached() {
    [ ! -f "$1/.installed" ] || return 0
    say "preparing $1"
    rm -rf "$1"
    "$2" "$1" "${@:3}"
    touch "$1/.installed"
}

conda_environment() {
    has micromamba || fail "micromamba not found; install it, then try again"
    micromamba create --quiet --yes --override-channels --channel conda-forge --prefix "$@"
}

# unpack_source PACKAGE VERSION: unpacks an upstream release from Debian in $work/PACKAGE.
unpack_source() {
    debian_source "$1" "$2" "$work/$1.tar"
    mkdir "$work/$1"
    tar -xf "$work/$1.tar" -C "$work/$1" --strip-components=1
}

# Builds static LZ4 and Zstandard libraries with $CC, and installs them with their licenses in the directory $1.
compression_libraries() {
    unpack_source lz4 1.10.0
    unpack_source libzstd 1.5.7+dfsg
    local make=(env CFLAGS="-O3 -fPIC" make --silent --jobs="$(nproc)" PREFIX="$1")
    "${make[@]}" -C "$work/lz4/lib" BUILD_SHARED=no install >/dev/null
    "${make[@]}" -C "$work/libzstd/lib" ZSTD_LEGACY_SUPPORT=0 install-static install-includes >/dev/null
    install -Dm644 -t "$1/licenses/lz4" "$work/lz4/lib/LICENSE"
    install -Dm644 -t "$1/licenses/zstd" "$work/libzstd/LICENSE"
}

# Sets CC and CXX to Zig's Clang for the target $1.
use_zig() {
    cached "$cache/zig-0.17.1" pip_install ziglang==0.17.1
    export ZIG=$cache/zig-0.17.1/ziglang/zig ZIG_TARGET=$1 ZIG_{GLOBAL,LOCAL}_CACHE_DIR=$cache/zig-0.17.1/cache
    export CC="$root/scripts/platforms/zig cc" CXX="$root/scripts/platforms/zig c++"
}

# pip_install DIRECTORY ARGUMENT...
pip_install() { python -m pip -qq install --only-binary=:all: --no-compile --no-warn-conflicts --upgrade --target "$@"; }

# Builds a wheel in $TELHA_BUILD/raw. Unchanged modules are kept, and so is the C++ that the in-place build generated.
build_wheel() {
    rm -rf "${TELHA_BUILD:?}"/{raw,bdist*}
    mkdir -p "$TELHA_BUILD/cython/ext"
    find "$TELHA_BUILD" -path "$TELHA_BUILD/lib*" -type f ! -name '*.so' -delete # setuptools would package stale files
    cp -pu build/{cython,werror}/ext/*.cpp "$TELHA_BUILD/cython/ext" 2>/dev/null || true
    TELHA_WERROR=0 python -W ignore setup.py --quiet bdist_wheel --dist-dir "$TELHA_BUILD/raw"
}

# cross_wheel PREFIX VERSION SYSTEM PLATFORM: builds a wheel for the Python in PREFIX without running that Python.
# SYSTEM ends the names of its modules, and PLATFORM is the wheel's platform tag.
cross_wheel() {
    local abi=${2/./} cxx="$CXX -isystem $1/include/python$2"
    CC=$cxx CXX=$cxx LDCXXSHARED="$cxx -shared" SETUPTOOLS_EXT_SUFFIX=.cpython-$abi-$3.so _PYTHON_HOST_PLATFORM=$4 \
        build_wheel
    wheel tags --remove --python-tag "cp${abi%t}" --abi-tag "cp$abi" "$TELHA_BUILD"/raw/*.whl >/dev/null
}

# install_wheel WHEEL [PIP-OPTION...]: installs a wheel beside a copy of the tests, for `installed`.
install_wheel() {
    rm -rf "$work/site"
    pip_install "$work/site" "$@"
    cp -R tests docs pyproject.toml "$work/site"
}

# Runs a command that imports the installed wheel instead of the checkout.
installed() (cd "$work/site" && PYTHONPATH=$PWD "$@")

# smoke PYTHON [ARGUMENT...]: runs the smoke test, with a temporary PostgreSQL server as its last location.
smoke() {
    scripts/system-packages.sh none postgresql
    python -m scripts.platforms.with_postgres env PYTHONPATH="$work/site" "$1" tests/platforms/smoke.py "${@:2}"
}
