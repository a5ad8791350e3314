#!/usr/bin/env bash
# Runs the Django backend's tests with Django 6.0 and the newest Django. They need Python 3.12 or newer: set
# DJANGO_PYTHON to such an interpreter, or micromamba installs one. `make test` covers only the django-tasks backport.
# Works on a copy of the checkout in build/django/, so .venv and the in-place build are untouched.
#
#   [DJANGO_PYTHON=python3.12] scripts/test-django.sh [PYTEST-ARGUMENT...]
set -euo pipefail
cd "$(dirname "$0")/.."
. scripts/common.sh
work=$PWD/build/django

if [[ -z ${DJANGO_PYTHON:-} ]]; then
    command -v micromamba >/dev/null || { echo "telha-queue: install micromamba or set DJANGO_PYTHON" >&2; exit 1; }
    DJANGO_PYTHON=$work/python/bin/python
    [[ -x $DJANGO_PYTHON ]] ||
        micromamba create --quiet --yes --prefix "$work/python" --override-channels --channel conda-forge python=3.13
fi
"$DJANGO_PYTHON" -c 'import sys; sys.exit(sys.version_info < (3, 12))' ||
    { echo "telha-queue: DJANGO_PYTHON must be Python 3.12 or newer, not $DJANGO_PYTHON" >&2; exit 1; }
"$DJANGO_PYTHON" -m venv --clear "$work/venv"
export PATH=$work/venv/bin:$PATH TELHA_ROCKSDB=system TELHA_BUILD=$work/objects TELHA_NEEDS_POSTGRES=1

copy_checkout "$work/source"
cd "$work/source"
pip install -qq setuptools Cython gunicorn hypothesis pytest pytest-timeout
TELHA_COMPILE=0 pip install -qq --no-build-isolation --editable ".[cli,django,postgres,server]"
python setup.py --quiet build_ext --inplace

for requirement in "django==6.0.*" django; do
    pip install -qq --upgrade "$requirement"
    echo "$(python --version), Django $(python -m django --version)"
    python -m pytest tests/contrib/django "$@"
done
