#!/usr/bin/env bash
# On a Mac, runs the smoke test and the quick suite. On Linux, compiles and links every module for macOS, and runs none.
. "$(dirname "$0")/common.sh"

if [ "$(uname -s)" = Darwin ]; then
    smoke python --server "$work/jobs"
    make --no-print-directory test CASES=all
    exit
fi

# RocksDB's headers and an empty library take the place of Homebrew's.
empty_rocksdb() {
    unpack_source rocksdb 9.10.0
    mkdir -p "$1/lib"
    mv "$work/rocksdb/include" "$1"
    $CC -shared -x c -o "$1/lib/librocksdb.dylib" - </dev/null
}

scripts/system-packages.sh none llvm-nm
cached "$cache/macos/python" conda_environment --platform osx-arm64 --no-deps python=3.12
use_zig aarch64-macos.14.0
export TELHA_BUILD=build/macos TELHA_ROCKSDB=system TELHA_ROCKSDB_PREFIX=$cache/macos/rocksdb
cached "$TELHA_ROCKSDB_PREFIX" empty_rocksdb
LDFLAGS=-Wl,-undefined,dynamic_lookup cross_wheel "$cache/macos/python" 3.12 darwin macosx-14.0-arm64

modules=(build/macos/lib*/telha_queue/_internal/*.so)
llvm-nm -m --undefined-only --print-file-name "${modules[@]}" >"$work/undefined"
! grep -Ev 'from libSystem| __?Py|/_rocks\..* __Z.*7rocksdb' "$work/undefined" ||
    fail "macOS does not provide the symbols above"
say "linked ${#modules[@]} modules for macOS; only the symbols of Python and RocksDB are unresolved"
