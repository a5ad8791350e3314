# shellcheck shell=bash
# Functions that the build scripts share. They work with bash 3.2 and with GNU, BSD and BusyBox tools.

say() { echo "telha-queue: $*" >&2; }
fail() { say "$@"; exit 1; }
has() { command -v "$1" >/dev/null; }
sha256() { if has sha256sum; then sha256sum; else shasum -a 256; fi | cut -c1-64; }

user_cache=${XDG_CACHE_HOME:-~/.cache} # the tilde works without HOME
cache=${TELHA_CACHE_DIR:-$user_cache/telha-queue}
[[ $cache = /* ]] || cache=$PWD/$cache

# Replaces a directory's contents with the files of the checkout, keeping only its build/. Needs GNU tar.
copy_checkout() {
    mkdir -p "$1"
    find "$1" -mindepth 1 -maxdepth 1 ! -name build -exec rm -rf {} +
    git ls-files -z --cached --others --exclude-standard | tar --null --ignore-failed-read -cT - | tar -xC "$1"
}

# Runs apt with private sources and state, so it needs no root access and leaves the system's lists unchanged.
private_apt() {
    local command=$1
    shift
    "$command" -qq \
        -o Dir::Etc::sourcelist="${work:?}/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null \
        -o Dir::Etc::preferences=/dev/null -o Dir::Etc::preferencesparts=/dev/null \
        -o Dir::State="$work/apt/state" -o Dir::State::status="$work/apt/status" -o Dir::Cache="$work/apt/cache" \
        -o APT::Sandbox::User="$(id -un)" -o Acquire::Languages=none -o Acquire::Retries=3 "$@"
}

# Prints the configured Debian mirror, ignoring security mirrors. Until the package lists are fetched, apt reports no
# origins; in that case, fall back to the entry for the running release.
debian_mirror() {
    local codename
    # shellcheck source=/dev/null
    codename=$(. /etc/os-release && echo "${VERSION_CODENAME:-}")
    # shellcheck disable=SC2016  # these are apt's own placeholders
    local targets=(apt-get indextargets --format '$(REPO_URI) $(RELEASE) $(ORIGIN)')
    { "${targets[@]}"; "${targets[@]}" --no-release-info; } |
        awk -v codename="$codename" '
            $2 ~ /security/ { next }
            $3 == "Debian" && !known { known = $1 }
            $2 == codename && !likely { likely = $1 }
            END { print known ? known : likely }'
}

# debian_source PACKAGE VERSION FILE: downloads an upstream archive, without Debian's patches, and verifies it against
# Debian's signed index. The index is kept in the caller's temporary directory, $work.
debian_source() (
    keyring=/usr/share/keyrings/debian-archive-keyring.gpg
    has apt-get && [ -f "$keyring" ] || fail "cannot fetch $1: apt-get or the Debian keyring is missing"
    cd "${work:?}" || exit # apt omits files that the current directory has
    if [ ! -d apt ]; then
        mirror=$(debian_mirror)
        [ -n "$mirror" ] || fail "cannot fetch $1: no Debian mirror is configured"
        mkdir -p apt/state/lists/partial apt/cache/archives/partial
        : >apt/status
        printf "deb-src [signed-by=$keyring] %s %s main\n" "$mirror" trixie "$mirror" sid >apt/sources.list
        private_apt apt-get update || fail "cannot read the Debian source index"
    fi
    release=$(private_apt apt-cache showsrc --only-source "$1" |
        awk -v want="$2-" '$1 == "Version:" && index($2, want) == 1 && !found++ { print $2 }')
    [ -n "$release" ] || fail "Debian no longer carries $1 $2"
    read -r uri _ _ checksum <<<"$(private_apt apt-get source --print-uris --only-source "$1=$release" |
        grep -E '\.orig\.tar\.[a-z0-9]+ ' | tr -d "'")"
    private_apt /usr/lib/apt/apt-helper download-file "$uri" "$3" "$checksum" || fail "cannot download $1 $2 from $uri"
)
