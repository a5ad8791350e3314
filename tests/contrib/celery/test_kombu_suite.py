"""Run kombu's own transport integration tests. scripts/test-versions.sh fetches them and sets TELHA_KOMBU_SOURCE."""

import os
import runpy
from pathlib import Path

import kombu
import pytest

if "TELHA_KOMBU_SOURCE" not in os.environ:
    pytest.skip("needs kombu's source distribution, which make test-matrix fetches", allow_module_level=True)

SUITE = runpy.run_path(str(Path(os.environ["TELHA_KOMBU_SOURCE"], "t", "integration", "common.py")))
SKIPPED = {"BaseFailover": "failover URLs are rejected: a queue has one address, and PostgreSQL lists hosts itself"}


@pytest.fixture
def connection(broker):
    with kombu.Connection(broker.url) as connection:
        yield connection


@pytest.fixture
def invalid_connection(tmp_path):
    return kombu.Connection(f"telha+unix://{tmp_path}/missing.sock", transport_options={"patience_secs": 0.1})


# Every class is bound, so that one added by a new kombu release is not overlooked.
# In kombu's terms, "desc" means that lower numbers run first.
for name, base in SUITE.items():
    if name.startswith(("Base", "Basic")):
        marks = [pytest.mark.skip(reason=SKIPPED[name])] if name in SKIPPED else []
        globals()[f"Test{name}"] = type(f"Test{name}", (base,), {"PRIORITY_ORDER": "desc", "pytestmark": marks})
