#!/usr/bin/env bash
# Builds the arm64 wheel for Python 3.11 and runs it under qemu-user. Arguments go to pytest.
. "$(dirname "$0")/common.sh"

make --no-print-directory wheels ARCH=arm64 ARGS=3.11 # runs the README's examples, and exchanges queues with x86-64
python=$(readlink build/wheels-aarch64/3.11/python)
install_wheel "$(echo build/wheels-aarch64/3.11/repaired/*.whl)[postgres,server,worker]" pytest pytest-timeout hypothesis \
    --python-version=3.11 --platform=manylinux{2014,_2_28}_aarch64
smoke "$python" --server "$work/jobs"
[ $# -gt 0 ] || set -- tests/engine/test_{fencing,lease_order,transactions}.py tests/unit/test_golden.py
TELHA_ENGINES=${TELHA_ENGINES:-rocks} installed "$python" -m pytest -q "$@"
