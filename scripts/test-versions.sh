#!/usr/bin/env bash
# Runs the tests with the lowest declared Python dependencies and conda-forge's newest RocksDB and PostgreSQL.
# Works on a copy of the checkout in build/versions/, so .venv and the in-place build are untouched.
#
#   scripts/test-versions.sh [PYTEST-ARGUMENT...]
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

# Installs the lowest version of pydantic that the extra $1 allows.
install_lowest_pydantic() {
    pip install -qq --no-warn-conflicts "$(python scripts/lowest_versions.py "$1" | grep '^pydantic==')"
}

command -v micromamba >/dev/null || { echo "telha-queue: micromamba not found; install it first" >&2; exit 1; }
work=$PWD/build/versions
export TELHA_ROCKSDB=system TELHA_ROCKSDB_PREFIX=$work/rocksdb
micromamba create --quiet --yes --prefix "$TELHA_ROCKSDB_PREFIX" --override-channels --channel conda-forge rocksdb

# Outside the checkout, which the unprivileged user that runs the servers may be unable to read.
postgres=$(mktemp -d)
trap 'rm -rf "$postgres"' EXIT
chmod 755 "$postgres"
micromamba create --quiet --yes --prefix "$postgres/prefix" --override-channels --channel conda-forge postgresql
export TELHA_POSTGRES_BIN=$postgres/prefix/bin TELHA_NEEDS_POSTGRES=1

copy_checkout "$work/source"
cd "$work/source"

"${PYTHON:-python3}" -m venv "$work/venv"
export PATH=$work/venv/bin:$PATH
python scripts/lowest_versions.py >"$work/constraints.txt"
pip install -qq --constraint "$work/constraints.txt" setuptools Cython
TELHA_COMPILE=0 pip install -qq --constraint "$work/constraints.txt" --no-build-isolation --editable ".[test,typecheck]"
python setup.py --quiet build_ext --inplace

# kombu's transport tests are only in its source distribution. See tests/contrib/celery/test_kombu_suite.py.
kombu=$(python -c 'from importlib.metadata import version; print(version("kombu"))')
export TELHA_KOMBU_SOURCE=$work/kombu
rm -rf "$TELHA_KOMBU_SOURCE"
pip download -qq --no-deps --no-binary kombu --dest "$TELHA_KOMBU_SOURCE" "kombu==$kombu"
tar -xf "$TELHA_KOMBU_SOURCE"/kombu-*.tar.gz -C "$TELHA_KOMBU_SOURCE" --strip-components=1

# conda-forge's RocksDB needs its own libstdc++, which must be found before another module loads the system's.
export LD_LIBRARY_PATH=$TELHA_ROCKSDB_PREFIX/lib
python -c 'import telha_queue; print(telha_queue.build_info())'
"$TELHA_POSTGRES_BIN/postgres" --version
if (($#)); then
    python -m pytest "$@"
else
    python -m pytest --numprocesses=2 --dist=worksteal

    # On their own, these extras allow an older pydantic than all extras together do.
    install_lowest_pydantic typed
    python -m pytest tests/worker/test_typed*.py
    pip uninstall -qq --yes mcp mcp-types
    install_lowest_pydantic server
    python -m pytest tests/server/test_http{,_enqueue,_bulk,_search}.py
fi
