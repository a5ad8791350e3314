#!/usr/bin/env bash
# Turns a wheel with the bundled RocksDB into a manylinux wheel with third-party licenses, and prints its path.
# Needs auditwheel, patchelf and wheel on PATH.
#
#   scripts/wheels/repair.sh WHEEL DIRECTORY
#
#   AUDITWHEEL_PLAT   required platform tag; default: the oldest that the wheel satisfies
#   TELHA_LICENSES    directory with the licenses of linked libraries other than RocksDB; default: the system's copies
set -euo pipefail

fail() { echo "telha-queue: $*" >&2; exit 1; }

[ $# = 2 ] || fail "usage: $0 WHEEL DIRECTORY"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
wheel unpack --dest "$work/unpacked" "$1" >/dev/null
root=$(echo "$work"/unpacked/*)
info=$(echo "$root"/*.dist-info)

# Tries the Debian layout, then those of Fedora and Arch.
copy_system_license() {
    local path
    for path in "/usr/share/doc/lib$1-dev/copyright" /usr/share/{licenses,doc}/*"$1"{,-libs}/LICENSE; do
        [ ! -f "$path" ] || { install -Dm644 "$path" "$info/licenses/$1/LICENSE"; return; }
    done
    fail "the license of $1 is not in /usr/share; set TELHA_LICENSES to a directory with the licenses of lz4 and zstd"
}

rocksdb_licenses=$("$(dirname "$0")/../build-rocksdb.sh" --licenses)
cp -r "$rocksdb_licenses" "$info/licenses/rocksdb"
if [ -n "${TELHA_LICENSES:-}" ]; then
    cp -r "$TELHA_LICENSES/." "$info/licenses"
else
    copy_system_license lz4
    copy_system_license zstd
fi
find "$info/licenses" -type f ! -path "$info/licenses/LICENSE" -printf 'License-File: %P\n' | sort >"$work/fields"
sed -i "/^License-File: LICENSE$/r $work/fields" "$info/METADATA"

# Some compilers and interpreters add their own directory to the library search path.
for module in "$root"/telha_queue/_internal/*.so; do
    patchelf --remove-rpath "$module"
done

wheel pack --dest-dir "$work" "$root" >/dev/null
auditwheel repair --only-plat --wheel-dir "$work/repaired" "$work"/*.whl >"$work/log" 2>&1 ||
    { cat "$work/log" >&2; fail "auditwheel rejected $1"; }
install -Dm644 -t "$2" "$work"/repaired/*.whl
echo "$2/$(basename "$work"/repaired/*.whl)"
