"""Every engine implements the methods of `Engine` that have no default, which would otherwise return None."""

import ast
import inspect

import pytest

from telha_queue.client.engine import ServerEngine
from telha_queue.engines.interface import Engine
from telha_queue.engines.memory import MemoryEngine
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.engines.rocks import RocksEngine
from telha_queue.shared.engine import SharedEngine

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("engine_type", [MemoryEngine, RocksEngine, PostgresEngine, SharedEngine, ServerEngine])
def test_engine_implements_every_required_method(engine_type):
    [definition] = ast.parse(inspect.getsource(Engine)).body
    required = {node.name for node in definition.body if isinstance(node, ast.FunctionDef) and len(node.body) == 1}
    assert "enqueue" in required
    assert Engine in engine_type.__mro__
    assert {name for name in required if getattr(engine_type, name) is getattr(Engine, name)} == set()
