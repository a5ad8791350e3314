#!/bin/sh
# shellcheck shell=bash
# Installs missing build dependencies with apt or Homebrew, or names them elsewhere. Exits quickly if none is missing.
#
#   scripts/system-packages.sh [--check] [ROCKSDB] [PROGRAM|LIBRARY...]
#   scripts/system-packages.sh --python
#
#   --check               install nothing; if compilation needs a package, print the command for it and exit 1
#   ROCKSDB               the RocksDB that the build will link, as in setup.py: auto (default), system, bundled or none
#   PROGRAM               an additional program: a name listed at the end of this script, or its package's name
#   LIBRARY               an additional Debian library package; its name must start with "lib"
#   --python              print the interpreter to use
#
#   PYTHON                environment variable: the interpreter; default: python3, or python3.N if that is too old
if [ -z "${BASH_VERSION:-}" ]; then
    command -v bash >/dev/null && exec bash "$0" "$@"
    echo "telha-queue: the build needs bash; on Alpine, run as root:" \
        "apk add bash make g++ linux-headers python3-dev cmake lz4-dev zstd-dev" >&2
    exit 1
fi
set -euo pipefail +o posix
. "$(dirname "$0")/common.sh"

is_supported_python() { "$1" -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null; }

versioned_pythons=(python3.15 python3.14 python3.13 python3.12 python3.11)
python=${PYTHON:-python3}
if [ "$python" = python3 ]; then
    for name in python3 "${versioned_pythons[@]}"; do
        if is_supported_python "$name"; then python=$name; break; fi
    done
fi

check_only=false
case "${1:-}" in
    --python) echo "$python"; exit 0 ;;
    --check) check_only=true; shift ;;
esac
mode=${1:-auto}
[[ $mode =~ ^(auto|system|bundled|none)$ ]] || fail "TELHA_ROCKSDB is '$mode'; it must be auto, system, bundled or none"
homebrew=
case "$(uname -s)" in
    Linux) ;;
    Darwin)
        xcode-select --print-path >/dev/null 2>&1 || fail "the compiler is missing; run: xcode-select --install"
        if has brew; then
            homebrew=$(brew --prefix)
            export CPATH=$homebrew/include${CPATH:+:$CPATH}
        fi ;;
    *) fail "$(uname -s) is not supported: the build scripts need Linux or macOS; on Windows, use pip or WSL 2" ;;
esac

read -ra cxx <<<"${CXX:-c++}"
missing=() # Debian's package names
as_root=(env) # to bash 3.2, an empty array is unset
[ "$(id -u)" -eq 0 ] || as_root=(sudo)

need() { has "$1" || missing+=("$2"); }
preprocesses() { printf '%s\n' "$@" | "${cxx[@]}" -E -x c++ - >/dev/null 2>&1; }
need_header() { preprocesses "#include <$1>" || missing+=("$2"); }
has_usable_rocksdb() {
    [ -n "${TELHA_ROCKSDB_PREFIX:-}" ] ||
        preprocesses '#include <stdlib.h>' '#include <rocksdb/version.h>' \
            '#if ROCKSDB_MAJOR * 100 + ROCKSDB_MINOR < (defined __GLIBC__ ? 708 : 810)' '#error' '#endif'
}

can_install() { ! $check_only && has apt-get && has "${as_root[0]}"; }
apt_get() { "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 "$@" >/dev/null; }
apt_candidate() { LC_ALL=C apt-cache policy "^$1\$" | awk '$1 == "Candidate:" && $2 != "(none)" { print $2 }'; }

# The package lists may be missing (in a fresh container) or stale. One unreachable repository must not stop the rest.
lists_updated=false
update_lists() {
    if ! $lists_updated && can_install; then apt_get update || true; fi
    lists_updated=true
}

# Succeeds if apt can install package $1, in version $2 or newer.
apt_offers() {
    has apt-get || return 1
    [ -n "$(apt_candidate "$1")" ] || update_lists
    dpkg --compare-versions "$(apt_candidate "$1")" ge "${2:-0}"
}

# Prints the missing packages under the names in column $1.
package_names() {
    awk -v column="$1" -v missing="${missing[*]}" '
        { names[$1] = $column }
        END {
            count = split(missing, packages)
            for (i = 1; i <= count; i++) {
                name = (packages[i] in names) ? names[packages[i]] : packages[i]
                if (!seen[name]++) printf " %s", name
            }
        }' <<'TABLE'
apt                      dnf                zypper             pacman      apk          brew
g++                      gcc-c++            gcc-c++            gcc         g++          gcc
python3                  python3            python3            python      python3      python
python3-venv             python3            python3            python      python3      python
python3-dev              python3-devel      python3-devel      python      python3-dev  python
librocksdb-dev           rocksdb-devel      rocksdb-devel      rocksdb     rocksdb-dev  rocksdb
rocksdb-tools            rocksdb-tools      rocksdb-tools      rocksdb     rocksdb      rocksdb
liblz4-dev               lz4-devel          liblz4-devel       lz4         lz4-dev      lz4
libzstd-dev              libzstd-devel      libzstd-devel      zstd        zstd-dev     zstd
chromium-headless-shell  chromium           chromium           chromium    chromium     chromium
postgresql               postgresql-server  postgresql-server  postgresql  postgresql   postgresql@17
TABLE
}

report_missing() {
    local column=1 command
    [ "$(uname -s)" != Darwin ] || fail "packages are missing; with Homebrew, run: brew install$(package_names 6)"
    for command in "apt-get install" "dnf install" "zypper install" "pacman -S" "apk add"; do
        ! has "${command% *}" || fail "packages are missing; run as root: $command$(package_names $column)"
        column=$((column + 1))
    done
    fail "packages are missing; install the equivalents of Debian's ${missing[*]}"
}

reject_python() {
    fail "$("$python" --version) is too old; Python 3.11 or newer is needed (make PYTHON=/path/to/python3 ...)"
}

# Probes the interpreter instead of dpkg: a Python installed without apt ships its own venv module and headers.
need_python() {
    local package=python3
    if is_supported_python "$python"; then
        if has apt-get; then package=$("$python" -c 'import sys; print("python3.%d" % sys.version_info[1])'); fi
        $check_only || "$python" -c 'import ensurepip, venv' 2>/dev/null || missing+=("$package-venv")
        [ -f "$("$python" -c 'import sysconfig; print(sysconfig.get_path("include"))')/Python.h" ] ||
            missing+=("$package-dev")
        return
    fi
    if [ "$python" != python3 ]; then
        has "$python" || fail "PYTHON is '$python', which was not found; name a Python 3.11 or newer"
        reject_python
    fi
    for package in "${versioned_pythons[@]}" python3; do
        if apt_offers "$package" 3.11; then break; fi
    done
    if ! has python3; then
        [ "$package" = python3 ] || missing+=(python3)
    elif [[ $package = python3 && -z $homebrew ]]; then
        reject_python
    fi
    python=$package
    missing+=("$package" "$package-venv" "$package-dev")
}

need_rocksdb() {
    if [ "$mode" = system ] || [[ $mode = auto && -n ${TELHA_ROCKSDB_PREFIX:-} ]]; then
        has_usable_rocksdb || missing+=(librocksdb-dev)
        return
    fi
    if ! "$(dirname "$0")/build-rocksdb.sh" --where >/dev/null; then
        if [ "$mode" = auto ]; then
            if has_usable_rocksdb; then return; fi
            if [ -n "$homebrew" ] || apt_offers librocksdb-dev 7.8; then missing+=(librocksdb-dev); return; fi
        fi
        need cmake cmake
        if has apt-get; then need_package ca-certificates; fi # to download the source
    fi
    need_header lz4.h liblz4-dev
    need_header zstd.h libzstd-dev
}

need_package() {
    [ "$(dpkg-query --show --showformat='${db:Status-Status}' "$1" 2>/dev/null)" = installed ] || missing+=("$1")
}

# Ubuntu ships Chromium only as a snap, which cannot be installed in a container.
need_browser() {
    if has "$1" || has chromium || has google-chrome; then return; fi
    if [ "$(uname -s)" = Darwin ]; then
        compgen -G '/Applications/*Chrom*.app' >/dev/null || say "browser tests are skipped without Google Chrome"
    elif has apt-get && ! apt_offers "$1"; then
        say "apt has no $1; browser tests are skipped until Chromium or Google Chrome is on the PATH"
    else
        missing+=("$1")
    fi
}

# Debian and Homebrew keep the server programs off the PATH.
need_postgresql() {
    if [ -n "${TELHA_POSTGRES_BIN:-}" ] || has initdb; then return; fi
    if [ -n "$homebrew" ] && [ -x "$homebrew/opt/postgresql@17/bin/initdb" ]; then return; fi
    if has pg_ctlcluster && compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null; then return; fi
    if has apt-get && ! apt_offers postgresql 15; then
        say "apt has no PostgreSQL 15 or newer; its tests are skipped until TELHA_POSTGRES_BIN names its bin directory"
    else
        missing+=(postgresql)
    fi
}

# Before Debian 13, promtool is part of the package prometheus, whose installation would start a server.
need_promtool() {
    if has promtool; then return; fi
    if apt_offers promtool; then
        missing+=(promtool)
    elif can_install && apt_offers prometheus; then
        say "installing promtool from the package prometheus into /usr/local/bin"
        unpack_promtool || { update_lists && unpack_promtool; } || fail "apt could not download prometheus"
    else
        say "the tests of the alert rules are skipped until promtool, which comes with Prometheus, is on the PATH"
    fi
}

unpack_promtool() (
    folder=$(mktemp -d) && trap 'rm -rf "$folder"' EXIT && cd "$folder" &&
        apt-get -qq download prometheus 2>/dev/null && dpkg-deb --extract prometheus_*.deb . &&
        "${as_root[@]}" install usr/bin/promtool /usr/local/bin/promtool
)

need make make
need "${cxx[0]}" g++
if has apk; then need_header linux/fs.h linux-headers; fi
need_python
[ "$mode" = none ] || need_rocksdb
for name in "${@:2}"; do
    case "$name" in
        ldb) has rocksdb_ldb || need ldb rocksdb-tools ;;
        wine) has wine || missing+=(wine wine64) ;;
        mingw) need x86_64-w64-mingw32-g++-posix g++-mingw-w64-x86-64-posix ;;
        llvm-nm) need llvm-nm llvm ;;
        tclsh) need tclsh tcl ;;
        qemu-aarch64) need qemu-aarch64 qemu-user ;;
        postgresql) need_postgresql ;;
        pgbouncer) PATH=$PATH:/usr/sbin need pgbouncer pgbouncer ;;
        nginx) PATH=$PATH:/usr/sbin need nginx nginx ;;
        iproute2) PATH=$PATH:/usr/sbin need tc iproute2 ;;
        uwsgi) need uwsgi_python3 uwsgi-plugin-python3 ;;
        patroni) has patroni || missing+=(patroni python3-etcd) ;;
        promtool) need_promtool ;;
        etcd) need etcd etcd-server ;;
        chromium-headless-shell) need_browser "$name" ;;
        lib*) if has apt-get; then need_package "$name"; fi ;; # elsewhere the compiler reports a missing library
        *) need "$name" "$name" ;;
    esac
done
[ ${#missing[@]} -gt 0 ] || exit 0
if [ -n "$homebrew" ] && ! $check_only; then
    read -ra formulae <<<"$(package_names 6)"
    say "installing ${formulae[*]}"
    brew install --quiet "${formulae[@]}" >&2 || fail "Homebrew could not install: ${formulae[*]}"
    exit 0
fi
can_install || report_missing

say "installing ${missing[*]}"
install=(apt_get install --yes --no-install-recommends "${missing[@]}")
"${install[@]}" 2>/dev/null || { update_lists && "${install[@]}"; } || fail "apt could not install: ${missing[*]}"
is_supported_python "$python" || reject_python
is_supported_python python3 || say "python3 is too old; create virtual environments with $python"
