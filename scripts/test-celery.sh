#!/usr/bin/env bash
# Runs Celery's own integration tests, from its source distribution, on a directory and on PostgreSQL.
# CELERY_STORES=redis runs the same tests on Redis, as a reference. Downloads go to build/celery/.
#
#   [CELERY_STORES="directory postgres redis"] scripts/test-celery.sh [PYTEST-ARGUMENT...]
set -euo pipefail
cd "$(dirname "$0")/.."

# Before changing the version, read the new tests for addresses of servers. See tests/contrib/celery/integration/.
version=5.7.0
work=$PWD/build/celery/$version
export PATH=$PWD/.venv/bin:$PATH PYTHONPATH=$work/source:$work/packages:$PWD

if [[ ! -e $work/done ]]; then
    rm -rf "$work" && mkdir -p "$work/source"
    python -m pip download -qq --no-deps --no-binary celery --dest "$work" "celery==$version"
    # redis needs async-timeout before Python 3.11.3, as on Debian 12.
    python -m pip install -qq --no-deps --target "$work/packages" redis async-timeout pytest-rerunfailures tblib
    tar -xf "$work"/celery-*.tar.gz -C "$work/source" --strip-components=1
    # Run the tests that skip every backend but Redis.
    sed -Ei "s/if not [a-z_.]*(result_backend|url)\.startswith\(+['\"]redis.*:$/if False:/" "$work"/source/t/integration/*.py
    # For the workers that tests start without an app.
    echo "import telha_queue.contrib.celery" >"$work/source/celeryconfig.py"
    rm "$work/source/t/integration/test_backend.py" # its two tests need Azure, and its imports need Azure's SDK
    touch "$work/done"
fi

cd "$work/source"
export WORKER_LOGLEVEL=INFO # some tests read the log
status=0
for store in ${CELERY_STORES:-directory postgres}; do
    echo "Celery $version on $store"
    # The tests mostly sleep, hence the number of processes. Some rely on an earlier test to start the worker.
    python -m pytest -p celery.contrib.pytest -p tests.contrib.celery.integration.plugin -p no:schemathesis \
        -p no:cacheprovider -o testpaths=t/integration --store="$store" -q -rfER --timeout=300 --disable-warnings \
        -o usefixtures=celery_session_worker --numprocesses=12 --maxschedchunk=1 "$@" || status=1
done
exit $status
