# Checks on every supported Python that the private names in tests/checks/internals.toml exist. It has never run.
name: Internals

on: [push, pull_request]

permissions:
  contents: read

jobs:
  standard-names:
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13", "3.14", "3.14t", "3.15"]
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
      - run: python tests/checks/stdlib_names.py
