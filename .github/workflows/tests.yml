# Runs the linters and the full suite, one part per machine. This workflow passes actionlint, but has never run.
name: Tests

on: [push, pull_request]

permissions:
  contents: read

env:
  TELHA_NEEDS_POSTGRES: "1"
  TELHA_ROCKSDB: system

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: make lint

  tests:
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.15"] # the oldest and newest supported
        part: [queue, directory, postgres, client, worker, server, commands, frameworks, torture, project]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the compatibility tests build earlier releases
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: make test-part PART=${{ matrix.part }} PYTHON=python${{ matrix.python }}
