#!/usr/bin/env bash
# Runs the code that macOS uses on Linux, and then a build without RocksDB. Arguments go to pytest.
. "$(dirname "$0")/common.sh"

scripts/system-packages.sh system ldb
export TELHA_BUILD=build/portable TELHA_PORTABLE=1 TELHA_CXXFLAGS="-O0 -Werror"
TELHA_ROCKSDB=system build_wheel
install_wheel build/portable/raw/*.whl --no-deps
installed python tests/platforms/smoke.py "$work/jobs"
if [ $# = 0 ]; then
    installed python -m pytest -q tests/shared/test_election.py -k long_path # not a quick test
    set -- -m quick --numprocesses=2 tests/rocks/test_{directory_identity,exit,fork,paths}.py \
        tests/shared/test_{open,take_over}.py
fi
installed python -m pytest -q "$@"

cp -a build/portable "$work/none" # so that no module is compiled again
TELHA_BUILD=$work/none TELHA_ROCKSDB=none build_wheel
install_wheel "$work"/none/raw/*.whl --no-deps
smoke python
