#!/usr/bin/env bash
# Runs one shard of the tests, and then the test files that recent commits changed. Arguments go to pytest.
# Consecutive commits get consecutive shards. Needs the full git history.
set -euo pipefail
cd "$(dirname "$0")/.."

commits=30
shards=12

number=$(git rev-list --count HEAD)
changed=
ignored=
for file in $(git log -n $commits --format= --name-only | grep -E '^tests/.*/test_[^/]*\.py$' | sort -u); do
    if [ -e "$file" ]; then
        changed="$changed $file"
        ignored="$ignored --ignore=$file"
    fi
done

make --no-print-directory test-all ARGS="--shard $number $shards $ignored $*"
if [ -n "$changed" ]; then
    make --no-print-directory test-all ARGS="$changed $*"
fi
