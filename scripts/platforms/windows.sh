#!/usr/bin/env bash
# Cross-compiles for Windows x64 and runs the smoke test under Wine, on PostgreSQL and through a server.
# Needs Debian or Ubuntu, micromamba and .venv. Run it through `make check-platform PLATFORM=windows`.
set -euo pipefail
cd "$(dirname "$0")/../.."
. scripts/common.sh

# Outside the checkout, because the Wine prefix has a link to / that would trap directory walks.
cache=$cache/windows
version=3.14
python=$cache/python
packages=$python/Lib/site-packages
compiler=x86_64-w64-mingw32-g++-posix
export WINEPREFIX=$cache/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='
unset PYTHONDONTWRITEBYTECODE

scripts/system-packages.sh none wine mingw postgresql
trap 'wineserver --kill || true' EXIT  # only the processes of this prefix

if [ ! -e "$python/.ready" ]; then
    has micromamba || fail "micromamba not found; install it, then try again"
    rm -rf "$python"
    micromamba create --quiet --yes --override-channels --channel conda-forge --platform win-64 --prefix "$python" \
        python=$version
    .venv/bin/python -m pip install --quiet --upgrade --target "$cache/tools" uv
    # Wine 8 aborts in this optional module, and lacks the random number generator that Rust extensions use.
    rm "$python/DLLs/_wmi.pyd"
    $compiler -shared -x c - -o "$python/bcryptprimitives.dll" <<'END'
unsigned char SystemFunction036(void *, unsigned long);
int ProcessPrng(void *buffer, unsigned long long size) { return SystemFunction036(buffer, size); }
END
    wine winecfg -v win10
    touch "$python/.ready"
fi
"$cache/tools/bin/uv" pip install --quiet --python .venv/bin/python --python-version $version --target "$packages" \
    --python-platform x86_64-pc-windows-msvc -r pyproject.toml --extra cli --extra postgres --extra server

cxx="$compiler -isystem $python/include"
CC=$cxx CXX=$cxx CFLAGS=-O0 CXXFLAGS=-O0 LDCXXSHARED="$compiler -shared $python/python${version/./}.dll" \
    SETUPTOOLS_EXT_SUFFIX=.pyd _PYTHON_HOST_PLATFORM=win-amd64 TELHA_CXXFLAGS=-O0 TELHA_BUILD=build/windows \
    TELHA_ROCKSDB=none .venv/bin/python setup.py --quiet build --build-lib build/windows/lib
rm -rf "$packages/telha_queue"
cp -pR build/windows/lib/. "$packages"

.venv/bin/python - wine "$python/python.exe" tests/platforms/smoke.py --server <<'END'
import secrets, socket, subprocess, sys

from tests.postgres.servers import FAST_SETTINGS, HBA, SUPERUSER, Server


class LoopbackServer(Server):
    def url(self, **options):
        return super().url(port=port, **options)


with socket.create_server(("127.0.0.1", 0)) as unused:
    port, password = unused.getsockname()[1], secrets.token_hex()
HBA.append("host all all 127.0.0.1/32 scram-sha-256")
with LoopbackServer({**FAST_SETTINGS, "listen_addresses": "127.0.0.1", "port": port}) as server:
    server.execute(f"ALTER ROLE {SUPERUSER} PASSWORD '{password}'")
    url = f"postgresql://{SUPERUSER}:{password}@127.0.0.1:{port}/postgres"
    # Pipes make Wine behave the same whether this script has a terminal or a log file.
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen([*sys.argv[1:], url], **pipes, errors="replace") as smoke:
        for line in smoke.stdout:
            print(line, end="", flush=True)
sys.exit(smoke.returncode)
END
