#!/usr/bin/env bash
# Builds the pinned RocksDB as a position-independent static library and caches it outside the checkout.
# It has only the parts that rocksdb.cmake selects, and must be linked with --gc-sections (-dead_strip on macOS).
# The last line of output is the installation directory, which contains include/ and lib/.
#
#   scripts/build-rocksdb.sh            build unless cached, then print the directory
#   scripts/build-rocksdb.sh --where    print the directory, or exit 1 if RocksDB has not been built
#   scripts/build-rocksdb.sh --licenses print a directory with RocksDB's license texts, fetching them unless cached
#   scripts/build-rocksdb.sh --profiled WORKLOAD COMMAND...
#                                       like the first form, with profile-guided optimization; needs GCC. COMMAND must
#                                       link and run the instrumented library in $TELHA_BUNDLED_PREFIX. The result is
#                                       cached until the file WORKLOAD changes
#
#   TELHA_ROCKSDB_SOURCE   path or URL of the source archive; default: the upstream release, then Debian's copy
#   TELHA_CACHE_DIR        cache directory; default: ${XDG_CACHE_HOME:-~/.cache}/telha-queue
#   TELHA_JOBS             number of parallel compiler jobs; default: one per CPU, if each has 1.5 GiB of memory
#                          (1.75 GiB with --profiled)
#   TELHA_ARCH             the Linux architecture for which CC and CXX compile, such as aarch64; default: this machine's
set -euo pipefail
. "$(dirname "$0")/common.sh"

version=9.11.2
upstream_url=https://github.com/facebook/rocksdb/archive/v$version.tar.gz
upstream_sha256=0466a3c220464410687c45930f3fa944052229c894274fddb7d821397f2b8fba
# Debian's archive of the same release names its top directory differently, so it has its own checksum.
debian_sha256=4005068f5099c54c39968f3466da216e0a7b97fc78e1c51c722e643763058a5c
archive=rocksdb_$version.orig.tar.gz

# x86-64-v2 runs on any server from the last decade and provides the hardware CRC used for every WAL record.
arch=${TELHA_ARCH:-$(uname -m)}
case "$arch" in
    x86_64) baseline=x86-64-v2 ;;
    *) baseline=1 ;; # the compiler's default portable target
esac

# Hidden visibility: prevents symbol clashes with another RocksDB loaded into the same process.
# NDEBUG: report an error status instead of aborting the application on a failed assertion.
# NPERF_CONTEXT, NIOSTATS_CONTEXT: disable unused thread-local counters. They cost 1,500 instructions per write in a
# shared object, where each thread-local access is a function call.
# -include cstdint: a few files in this release omit that include.
no_counters="-DNPERF_CONTEXT -DNIOSTATS_CONTEXT"
options=(
    -DCMAKE_BUILD_TYPE=Release
    -DCMAKE_CXX_FLAGS_RELEASE="-O2 -DNDEBUG"
    -DCMAKE_CXX_FLAGS="-fvisibility=hidden -fvisibility-inlines-hidden -include cstdint $no_counters"
    -DCMAKE_POSITION_INDEPENDENT_CODE=ON
    -DCMAKE_INSTALL_LIBDIR=lib
    -DPORTABLE="$baseline"
    -DUSE_RTTI=1
    -DFAIL_ON_WARNINGS=OFF
    -DROCKSDB_BUILD_SHARED=OFF
    -DWITH_LZ4=ON -DWITH_ZSTD=ON
    -DWITH_SNAPPY=OFF -DWITH_ZLIB=OFF -DWITH_BZ2=OFF
    -DWITH_GFLAGS=OFF -DWITH_JEMALLOC=OFF -DWITH_LIBURING=OFF -DWITH_NUMA=OFF -DWITH_TBB=OFF
    -DWITH_TESTS=OFF -DWITH_BENCHMARK_TOOLS=OFF -DWITH_CORE_TOOLS=OFF -DWITH_TOOLS=OFF -DWITH_TRACE_TOOLS=OFF
)
# Atomic: writers, flushes and compactions run the same code at once, and would lose each other's counts.
record_profile=(-fprofile-generate -fprofile-update=atomic)
# Partial training: functions that never ran are not optimized for size. That includes inline functions for which the
# linker chose the caller's copy.
# Fraction: by default, GCC optimizes for size what runs 10,000 times less often than the busiest loop, which would
# include operations that the workload performs thousands of times.
apply_profile=(-fprofile-use -fprofile-partial-training -fprofile-correction --param=hot-bb-count-fraction=100000)
selection=$(dirname "$0")/rocksdb.cmake
job_memory_kib=$((1536 * 1024))

hint="set TELHA_ROCKSDB_SOURCE to the path or URL of a copy of $upstream_url"

rules=$(sed 's/ *#.*//; /^$/d' "$selection") # editing a comment does not cause a rebuild
if [ "$(uname -s)" = Darwin ]; then
    # RocksDB's own test for F_FULLFSYNC must not fail silently: fsync alone leaves data in the drive's cache.
    options+=(-DHAVE_FULLFSYNC=1 -DCMAKE_OSX_DEPLOYMENT_TARGET="${MACOSX_DEPLOYMENT_TARGET:-14.0}") # as in setup.py
    if has brew; then export CMAKE_PREFIX_PATH=${CMAKE_PREFIX_PATH:-$(brew --prefix)}; fi
    # When it merges objects, Apple's linker makes hidden symbols local by default. The compiler passes it the platform.
    rules=$(sed 's/CMAKE_LINKER}/CMAKE_CXX_COMPILER} -nostdlib -Wl,-keep_private_externs/' <<<"$rules")
elif [ "$arch" != "$(uname -m)" ]; then
    options+=(-DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR="$arch")
fi
cache_key=$(printf '%s\n' "$debian_sha256" "$arch" "${options[@]}" "$rules" | sha256 | cut -c1-12)
mode=${1:-}
if [ "$mode" = --profiled ]; then
    [ $# -ge 3 ] && [ -f "$2" ] || fail "--profiled needs a workload file and a command; got '${*:2}'"
    cache_key+=-profiled-$(echo "${record_profile[*]} ${apply_profile[*]} $(<"$2")" | sha256 | cut -c1-12)
    training=("${@:3}")
    job_memory_kib=$((1792 * 1024)) # instrumented code is larger
fi
prefix=$cache/rocksdb-$version-$cache_key
licenses=$cache/rocksdb-$version-licenses

tools=(tar python3)
case "$mode" in
    "" | --where | --profiled)
        [ ! -f "$prefix/lib/librocksdb.a" ] || { echo "$prefix"; exit 0; }
        [ "$mode" != --where ] || exit 1
        compiler=${CXX:-c++}
        tools+=(cmake make "${compiler%% *}") ;;
    --licenses) [ ! -d "$licenses" ] || { echo "$licenses"; exit 0; } ;;
    *) fail "unknown argument $mode; use --where, --licenses, --profiled or none" ;;
esac

# Prints the number of compiler jobs that fit in the CPUs, the available memory and a container's memory limit.
default_jobs() {
    { cat /proc/meminfo /sys/fs/cgroup/{memory.max,memory/memory.limit_in_bytes} || sysctl -n hw.memsize || true; } \
        2>/dev/null | awk -v jobs="$(nproc 2>/dev/null || sysctl -n hw.ncpu)" -v job_kib="$job_memory_kib" '
            function fit(kib) { if (kib < jobs * job_kib) jobs = int(kib / job_kib) }
            $1 == "MemAvailable:" { fit($2) }
            /^[0-9]+$/ { fit($1 / 1024) }
            END { print (jobs > 1 ? jobs : 1) }'
}

jobs=${TELHA_JOBS:-$(default_jobs)}
[[ $jobs =~ ^[1-9][0-9]*$ ]] || fail "TELHA_JOBS is '$jobs'; it must be a positive integer"
for tool in "${tools[@]}"; do
    has "$tool" || fail "$tool not found; run scripts/system-packages.sh bundled, then try again"
done

# macOS has neither flock nor mv -T. The lock belongs to the open directory, so it outlives Python.
lock() { python3 -c "from fcntl import *; flock(9, $1)"; }
rename() { python3 -c 'import os, sys; os.rename(*sys.argv[1:])' "$@" 2>/dev/null; }
cannot_write() { fail "cannot write to $cache; set TELHA_CACHE_DIR to a writable directory with free space"; }
mkdir -p "$cache" && exec 9<"$cache" || cannot_write
lock 'LOCK_EX | LOCK_NB' 2>/dev/null || { say "waiting for another RocksDB build in $cache"; lock LOCK_EX; }
[ "$mode" = --licenses ] || [ ! -f "$prefix/lib/librocksdb.a" ] || { echo "$prefix"; exit 0; }
work=$cache/.rocksdb-build.$HOSTNAME # on NFS, a directory lock does not exclude other hosts
rm -rf "$work" # left by a killed build
mkdir "$work" || cannot_write
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM HUP

download() {
    python3 - "$1" "$work/$archive" <<'PYTHON'
import http.client, socket, sys, urllib.request

socket.setdefaulttimeout(20)
try:
    urllib.request.urlretrieve(*sys.argv[1:])
except (OSError, ValueError, http.client.HTTPException) as error:
    sys.exit(f"telha-queue: cannot download {sys.argv[1]}: {error}")
PYTHON
}

verify() {
    local actual
    actual=$(sha256 <"$work/$archive")
    case "$actual" in "$upstream_sha256" | "$debian_sha256") return 0 ;; esac
    echo "telha-queue: the archive has SHA-256 $actual, expected $upstream_sha256 or $debian_sha256" >&2
    return 1
}

fetch() {
    case "${TELHA_ROCKSDB_SOURCE:-}" in
        "")
            download "$upstream_url" && verify && return
            echo "telha-queue: trying Debian's source package instead"
            rm -f "$work/$archive" # apt would resume the download
            debian_source rocksdb $version "$work/$archive" ;;
        *://*) download "$TELHA_ROCKSDB_SOURCE" ;;
        *) cp -- "$TELHA_ROCKSDB_SOURCE" "$work/$archive" ;;
    esac && verify
}

echo "telha-queue: fetching RocksDB $version" >&2
fetch >&2 || fail "cannot get the RocksDB source; $hint"
mkdir "$work/source" "$work/licenses"
tar -xzf "$work/$archive" -C "$work/source" --strip-components=1 2>&1 | tail -n 2 >&2 || cannot_write

# RocksDB is used under Apache-2.0. It includes code from LevelDB and xxHash, whose license is in a header comment.
cp "$work/source"/LICENSE.{Apache,leveldb} "$work/licenses"
sed -n '/xxHash - Extremely Fast/,$p; /SUCH DAMAGE/q' "$work/source/util/xxhash.h" >"$work/licenses/LICENSE.xxhash"
rename "$work/licenses" "$licenses" || [ -d "$licenses" ] || fail "cannot write $licenses"
[ "$mode" != --licenses ] || { echo "$licenses"; exit 0; }

log=$cache/rocksdb-$version-$cache_key.log
started=$SECONDS
# Clang puts virtual tables in one section, which would keep unreachable functions in the link.
[[ $($compiler --version) != *clang* ]] || rules=${rules/-ffunction-sections/-ffunction-sections -fdata-sections}
options+=(-DCMAKE_INSTALL_PREFIX="$work/install" -DCMAKE_PROJECT_rocksdb_INCLUDE="$work/rules.cmake")

# Builds and installs the library. Arguments are compiler flags for the hot sources; a later call recompiles only those.
compile() {
    echo "telha-queue: compiling RocksDB $version (about 4 minutes on 2 CPUs; parallel jobs: $jobs; log in $log)" >&2
    rm -rf "$work/install"
    { echo "$rules"; echo "cmake_language(DEFER CALL target_compile_options hot PRIVATE ${*:-})"; } \
        >"$work/rules.cmake"
    {
        cmake -S "$work/source" -B "$work/build" "${options[@]}" &&
            cmake --build "$work/build" --parallel "$jobs" --target rocksdb &&
            cmake --install "$work/build"
    } >"$log" 2>&1 || { tail -n 20 "$log" >&2; fail "the RocksDB build failed; see $log"; }
}

if [ "$mode" = --profiled ]; then
    compile "${record_profile[@]}"
    echo "telha-queue: recording a profile of RocksDB" >&2
    TELHA_BUNDLED_PREFIX=$work/install "${training[@]}" >&2 9<&- || fail "the training command failed: ${training[*]}"
    # GCC's own warning about a missing profile is disabled along with all others.
    [ -n "$(find "$work/build" -name '*.gcda')" ] ||
        fail "${training[*]} recorded no profile; it must run the library, built with GCC, and exit normally"
    compile "${apply_profile[@]}"
else
    compile
fi

# Publish with an atomic rename, so an interrupted build never leaves a partial installation.
[ -f "$prefix/lib/librocksdb.a" ] || { rm -rf "$prefix" && rename "$work/install" "$prefix"; } || cannot_write
echo "telha-queue: RocksDB $version built in $((SECONDS - started)) s" >&2
echo "$prefix"
