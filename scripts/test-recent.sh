#!/usr/bin/env bash
# Runs the test files that recent commits changed, and then one shard of the others. Arguments go to pytest.
# Consecutive commits get consecutive shards.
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

if [ -n "$changed" ]; then
    make --no-print-directory test-all ARGS="$changed $*"
fi
make --no-print-directory test-all ARGS="--shard $number $shards $ignored $*"
