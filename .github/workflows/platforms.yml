# Builds the distributions, runs tests on real machines and, on request, publishes to PyPI.
# This workflow passes actionlint, but has never run.
name: Platforms

on:
  workflow_dispatch:
    inputs:
      publish:
        description: Upload the distributions to PyPI, once every other job has passed
        type: boolean
        default: false
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  sdist:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.13"
      - run: pipx run build --sdist
      - name: Install it, to show that no build input is missing
        run: |
          scripts/system-packages.sh bundled
          pip install dist/*.tar.gz
          python tests/platforms/smoke.py
      - uses: actions/upload-artifact@v6
        with:
          name: sdist
          path: dist/*.tar.gz

  wheels: # cibuildwheel runs the smoke test on each wheel; its settings are in pyproject.toml
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025] # Windows uses the image's MinGW-w64, not MSVC
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    env:
      MACOSX_DEPLOYMENT_TARGET: "15.0" # that of the Homebrew libraries in the wheel
      TELHA_LICENSES: build/licenses
    steps:
      - uses: actions/checkout@v5
      - name: Fetch the licenses that Alpine and Homebrew do not install in full
        if: runner.os != 'Windows'
        run: >
          curl --fail --fail-early --create-dirs
          -o build/licenses/lz4/LICENSE https://raw.githubusercontent.com/lz4/lz4/v1.10.0/lib/LICENSE
          -o build/licenses/zstd/LICENSE https://raw.githubusercontent.com/facebook/zstd/v1.5.7/LICENSE
      - name: Fetch the license of GCC's runtime libraries
        if: runner.os != 'macOS'
        run: >
          curl --fail --fail-early --create-dirs --output-dir build/licenses/gcc --remote-name-all
          https://raw.githubusercontent.com/gcc-mirror/gcc/releases/gcc-14/COPYING{3,.RUNTIME}
      - name: Fetch the licenses of the MinGW-w64 runtime
        if: runner.os == 'Windows'
        env:
          SOURCE: https://raw.githubusercontent.com/mingw-w64/mingw-w64/v12.0.0
        run: >
          curl --fail --fail-early --create-dirs
          -o build/licenses/mingw-w64/LICENSE "$SOURCE/COPYING.MinGW-w64-runtime/COPYING.MinGW-w64-runtime.txt"
          -o build/licenses/winpthreads/LICENSE "$SOURCE/mingw-w64-libraries/winpthreads/COPYING"
      - uses: pypa/cibuildwheel@v4.4.0
      - uses: actions/upload-artifact@v6
        with:
          name: wheels-${{ matrix.os }}
          path: wheelhouse/*.whl

  tests:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, target: test CASES=all }
          - { os: ubuntu-24.04-arm, target: test CASES=all }
          - { os: macos-15, target: check-platform PLATFORM=macos }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - run: make demo ${{ matrix.target }}

  alpine: # Playwright has no musl wheel, so `make test` cannot install its tools
    runs-on: ubuntu-24.04
    container: python:3.13-alpine
    timeout-minutes: 60
    steps:
      - run: apk add bash make g++ linux-headers cmake lz4-dev zstd-dev postgresql setpriv
        shell: sh
      - uses: actions/checkout@v5
      - run: pip install --editable '.[postgres,server]' pytest pytest-timeout hypothesis trustme
      - run: python -m scripts.platforms.with_postgres python tests/platforms/smoke.py --server /tmp/jobs
      - run: python -m pytest -m quick tests/engine tests/rocks/test_{fork,exit}.py

  windows:
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.14"
      - run: pip install '.[postgres,server]'
      - run: |
          "$PGBIN/initdb" --username=telha --auth=trust --encoding=UTF8 --no-locale "$RUNNER_TEMP/data"
          "$PGBIN/pg_ctl" start --pgdata="$RUNNER_TEMP/data" --log="$RUNNER_TEMP/log"
          python tests/platforms/smoke.py --server postgresql://telha@127.0.0.1/postgres

  distributions:
    needs: [sdist, wheels]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v6
        with:
          path: dist
          merge-multiple: true
      - run: pipx run twine check --strict dist/*
      - name: Require the tag of this version, because PyPI never accepts a file name twice
        if: inputs.publish
        run: |
          if [ "$GITHUB_REF_TYPE" != tag ] || [ ! -f "dist/telha_queue-${GITHUB_REF_NAME#v}.tar.gz" ]; then
            echo "::error::to publish, start the workflow on the tag of its version, not on $GITHUB_REF_NAME"
            exit 1
          fi
      - name: Require the repository's address, without which the README's links are broken on PyPI
        if: inputs.publish
        run: |
          if ! grep -q '^Project-URL: Repository' <(tar -xOf dist/*.tar.gz --wildcards '*/PKG-INFO'); then
            echo "::error::to publish, set Repository in the table [project.urls] of pyproject.toml"
            exit 1
          fi

  publish: # the only job that can obtain PyPI's token, so it runs none of the project's code
    if: inputs.publish
    needs: [distributions, tests, alpine, windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v6
        with:
          path: dist
          merge-multiple: true
      - uses: pypa/gh-action-pypi-publish@release/v1
