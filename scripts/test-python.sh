#!/usr/bin/env bash
# Runs `make test` on the newest supported Python, which micromamba installs, and then all tests of lazy imports.
# Works on a copy of the checkout in build/python/, so .venv and the in-place build are untouched.
#
#   scripts/test-python.sh [PYTEST-ARGUMENT...]
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh

version=3.15
work=$PWD/build/python
python=$work/$version/bin/python

has micromamba || fail "micromamba not found; install it, or run: make clean && make test PYTHON=python$version"
[[ -x $python ]] || micromamba create --quiet --yes --prefix "$work/$version" --override-channels \
    --channel conda-forge "python=$version" "python_abi=$version=*_cp${version/./}"
copy_checkout "$work/source"
cd "$work/source"
make --no-print-directory test CASES=all PYTHON="$python" ARGS="${*@Q}"
(($#)) || make --no-print-directory test ARGS=tests/install/test_lazy_imports.py
