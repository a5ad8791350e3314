"""The SQL functions: each has one definition, and earlier releases can still call theirs."""

import re
from collections import Counter

import pytest

from telha_queue.engines.postgres import migration_script
from telha_queue.engines.postgres.address import parse_url
from telha_queue.postgres import latest_version, migrate
from tests.postgres.schemas import assert_fully_upgraded, create_schema

FUNCTION_STATEMENT = re.compile(r"\b(CREATE|CREATE\s+OR\s+REPLACE|ALTER)\s+FUNCTION\s+([^\s(]+)", re.IGNORECASE)
SIGNATURES = """
    SELECT replace(format('%%s(%%s) %%s', proname, pg_get_function_arguments(oid), pg_get_function_result(oid)), %s, '')
    FROM pg_proc WHERE pronamespace = %s::regnamespace"""


@pytest.mark.quick
def test_each_function_is_defined_once():
    statements = FUNCTION_STATEMENT.findall(migration_script.functions())
    assert {command for command, _ in statements} == {"CREATE OR REPLACE"}
    assert [name for name, count in Counter(name for _, name in statements).items() if count > 1] == []
    files = list(migration_script.DIRECTORY.glob("*/*.sql"))
    assert files
    assert [path for path in files if FUNCTION_STATEMENT.search(path.read_text())] == []


def test_released_functions_keep_their_signatures(postgres, postgres_url, postgres_schema):
    migrate(postgres_url)
    current = set(postgres.execute(SIGNATURES, [postgres_schema] * 2))
    for version in range(1, latest_version() + 1):
        with postgres.schema() as schema:
            create_schema(postgres, schema, version)
            released = set(postgres.execute(SIGNATURES, [schema] * 2))
        assert released
        assert released - current == set(), f"the release with schema {version} calls these; add new functions instead"


def test_new_schema_matches_the_recording_of_its_version(postgres, postgres_schema):
    """An edited function reaches existing schemas only with a new migration. See changing-formats.md."""
    create_schema(postgres, postgres_schema, latest_version())
    assert_fully_upgraded(postgres, postgres_schema)


def test_function_bodies_are_valid(postgres, postgres_url):
    """A migration does not check them."""
    migrate(postgres_url)
    postgres.execute(parse_url(postgres_url).sql(f"SET check_function_bodies = on; {migration_script.functions()}"))
