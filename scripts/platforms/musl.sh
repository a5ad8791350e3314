#!/usr/bin/env bash
# Builds every module for musl, and runs them on a musl Python. Needs Debian on x86-64. Arguments go to pytest.
. "$(dirname "$0")/common.sh"

target=(--python-version=3.13 "--platform="{linux,musllinux_1_1,musllinux_1_2}_x86_64)

# Builds musl and a Python for it in the directory $1. psycopg's wheel crashes on Debian 12's musl.
musl_python() (
    unpack_source musl 1.2.5
    unpack_source zlib 1:1.3.dfsg+really1.3.1
    unpack_source sqlite3 3.46.1
    unpack_source python3.13 3.13.5
    prefix=$1
    build() {
        (cd "$work/$1" && ./configure --prefix="$prefix" "${@:2}" && make --jobs="$(nproc)" && make install) \
            >"$work/log" 2>&1 || { tail -n 20 "$work/log" >&2; fail "the build of $1 failed"; }
    }
    export CC=gcc CFLAGS="-O1 -fPIC" PKG_CONFIG_LIBDIR=$prefix/lib/pkgconfig
    build musl --syslibdir="$prefix/lib" --disable-static
    CC=$prefix/bin/musl-gcc
    build zlib --static
    CFLAGS="-O0 -fPIC" build sqlite3 --disable-shared --disable-tcl --disable-readline
    cp /usr/include/x86_64-linux-gnu/ffi*.h "$prefix/include"
    cp /usr/lib/x86_64-linux-gnu/libffi_pic.a "$prefix/lib/libffi.a" # it calls nothing that musl lacks
    # Taking OpenSSL from psycopg's wheel saves minutes of compilation.
    pip_install "$work/psycopg" psycopg-binary "${target[@]}"
    cp -R /usr/include/openssl "$prefix/include"
    cp /usr/include/x86_64-linux-gnu/openssl/*.h "$prefix/include/openssl"
    for name in libssl libcrypto; do
        cp "$work"/psycopg/*.libs/"$name"-* "$prefix/lib"
        ln -s "$prefix/lib/$name"-* "$prefix/lib/$name.so"
    done
    sed -i 's/--print-multiarch/& >\/dev\/null/' "$work/python3.13/configure" # Debian's GCC would report glibc
    # Alpine also enlarges the stacks of Python's threads. Other threads keep musl's 128 KiB.
    # --help skips the compilation of the standard library to bytecode.
    MAKEFLAGS=COMPILEALL_OPTS=--help build python3.13 --without-ensurepip --disable-test-modules \
        --with-openssl="$prefix" LDFLAGS="-Wl,-rpath,$prefix/lib" \
        OPT="-DNDEBUG -DOPENSSL_NO_COMP -DTHREAD_STACK_SIZE=0x100000"
)

scripts/system-packages.sh none cmake libffi-dev libssl-dev tclsh
export TELHA_CACHE_DIR=$cache/musl TELHA_BUILD=build/musl TELHA_ROCKSDB=bundled
export TELHA_CXXFLAGS="-Wno-sign-conversion -mcrc32" # Zig disables CRC32 even in functions that target SSE 4.2
export CMAKE_PREFIX_PATH=$cache/musl/compression
cached "$cache/musl/python" musl_python
use_zig x86_64-linux-musl
cached "$CMAKE_PREFIX_PATH" compression_libraries
scripts/build-rocksdb.sh >/dev/null
LDFLAGS=-L$CMAKE_PREFIX_PATH/lib cross_wheel "$cache/musl/python" 3.13 x86_64-linux-musl linux-x86_64

install_wheel "$(echo build/musl/raw/*.whl)[postgres]" pytest pytest-timeout hypothesis "${target[@]}"
smoke "$cache/musl/python/bin/python3" "$work/jobs"
# On musl, Python 3.13.5 may crash in drop_gil if a daemon thread prints a traceback during exit.
[ $# -gt 0 ] || set -- tests/rocks/test_{fork,exit}.py -k 'not (waiting_daemon_threads or active_daemon_threads)'
installed "$cache/musl/python/bin/python3" -m pytest -q "$@"
