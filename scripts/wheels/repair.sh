#!/usr/bin/env bash
# Turns a wheel with the bundled RocksDB into a portable wheel with third-party licenses, and prints its path.
# Needs wheel on PATH, with auditwheel and patchelf on Linux, or delocate on macOS.
#
#   scripts/wheels/repair.sh WHEEL DIRECTORY
#
#   AUDITWHEEL_PLAT   required platform tag; default: the oldest that the wheel satisfies
#   TELHA_LICENSES    directory with the licenses of linked libraries other than RocksDB; default: the system's copies
set -euo pipefail
. "$(dirname "$0")/../common.sh"

[ $# = 2 ] || fail "usage: $0 WHEEL DIRECTORY"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
wheel unpack --dest "$work/unpacked" "$1" >/dev/null
root=$(echo "$work"/unpacked/*)
info=$(echo "$root"/*.dist-info)

# Tries the Debian layout, then those of Fedora and Arch.
copy_system_license() {
    local path
    mkdir "$info/licenses/$1"
    for path in "/usr/share/doc/lib$1-dev/copyright" /usr/share/{licenses,doc}/*"$1"{,-libs}/LICENSE; do
        [ ! -f "$path" ] || { cp "$path" "$info/licenses/$1/LICENSE"; return; }
    done
    fail "the license of $1 is not in /usr/share; set TELHA_LICENSES to a directory with the licenses of lz4 and zstd"
}

[ -d "$info/licenses/rocksdb" ] || fail "$1 lacks RocksDB's licenses; build it with TELHA_ROCKSDB=bundled"
if [ -n "${TELHA_LICENSES:-}" ]; then
    cp -R "$TELHA_LICENSES/." "$info/licenses"
else
    copy_system_license lz4
    copy_system_license zstd
fi
(cd "$info/licenses" && find . -type f ! -path ./LICENSE) | sed 's|^./|License-File: |' | sort >"$work/fields"
sed "/^License-File: LICENSE$/r $work/fields" "$info/METADATA" >"$work/METADATA"
mv "$work/METADATA" "$info"

if [ "$(uname -s)" = Darwin ]; then
    repair=(delocate-wheel)
else
    repair=(auditwheel repair --only-plat)
    # Some compilers and interpreters add their own directory to the library search path.
    for module in "$root"/telha_queue/_internal/*.so; do
        patchelf --remove-rpath "$module"
    done
fi

wheel pack --dest-dir "$work" "$root" >/dev/null
"${repair[@]}" --wheel-dir "$work/repaired" "$work"/*.whl >"$work/log" 2>&1 ||
    { cat "$work/log" >&2; fail "${repair[0]} rejected $1"; }
mkdir -p "$2"
cp "$work"/repaired/*.whl "$2"
echo "$2/$(basename "$work"/repaired/*.whl)"
