"""The operation declarations agree with jobs.proto, the server and both clients."""

from __future__ import annotations

import ast
import inspect
from contextlib import suppress

import pytest

from telha_queue.client import AsyncQueue, engine
from telha_queue.engines.interface import LeaseToken
from telha_queue.facade.operations import OPERATIONS, Check, Declaration
from telha_queue.model.transitions import Command, Operation
from telha_queue.queue import Queue
from telha_queue.server.grpc import handlers, requests
from telha_queue.server.session import Session
from telha_queue.wire.messages import CALLS, METERED

pytestmark = pytest.mark.quick

DISPATCHER_RPCS = {"Greet", "LeaseStream"}
UNDECLARED_RPCS = {"Transact", "DataGet", "DataScan", "Payload", "Result", "ScopeOfJob", "Health", "ListFiltered"}
UNDECLARED_RPCS |= {"Diagnose", "HeldLeases", "FinishedAmong"}
"""RPCs that correspond to no single `Queue` method."""
SECOND_NAMES = {name for name in CALLS if name.endswith(METERED)}
DERIVED = {name: op.rpc for name, op in OPERATIONS.items() if op.rpc and op.rpc not in handlers._CUSTOM_HANDLERS}


def test_every_rpc_is_declared_once_and_has_a_handler() -> None:
    declared = [operation.rpc for operation in OPERATIONS.values() if operation.rpc]
    assert sorted([*declared, *UNDECLARED_RPCS, *DISPATCHER_RPCS, *SECOND_NAMES]) == sorted(CALLS)
    assert handlers.HANDLERS.keys() == CALLS.keys() - DISPATCHER_RPCS


def test_client_engine_uses_every_rpc() -> None:
    calls = [node for node in ast.walk(ast.parse(inspect.getsource(engine))) if isinstance(node, ast.Call)]
    used = {call.args[0].value for call in calls if call.args and isinstance(call.args[0], ast.Constant)}
    token = LeaseToken(bytes(32), bytes(16), "worker", 1)
    for operation in Operation:  # `update` names its RPC after the operation, if it can encode that
        with suppress(KeyError):
            engine._update_request(token, Command(operation, detail="detail"))
            used.add(engine._RPC_NAMES[operation])
    assert handlers.HANDLERS.keys() - used == {*SECOND_NAMES, "ListFiltered"}  # for clients of 0.7.0


@pytest.mark.parametrize("name", OPERATIONS)
def test_operation_has_the_same_name_everywhere(name: str) -> None:
    operation = OPERATIONS[name]
    assert operation.method is getattr(Queue, name)
    assert operation.rpc in (None, name.title().replace("_", ""))
    assert not isinstance(getattr(Session, name), Declaration)
    assert inspect.iscoroutinefunction(getattr(AsyncQueue, name))
    assert inspect.signature(getattr(AsyncQueue, name)) == inspect.signature(operation.method)


@pytest.mark.parametrize("name", DERIVED)
def test_request_fields_match_the_method_parameters(name: str) -> None:
    message = CALLS[DERIVED[name]].decode_request(b"").DESCRIPTOR
    fields = {field.name.replace("_us", "_secs") for field in message.fields}
    if "packed" in fields:
        fields = fields - {"packed"} | {requests._PACKED[message.name][0]}
    positional = OPERATIONS[name].positional
    assert fields.issuperset(positional)
    inspect.signature(getattr(Session, name)).bind("self", *positional, **dict.fromkeys(fields.difference(positional)))


@pytest.mark.parametrize("name", [name for name, operation in OPERATIONS.items() if operation.check != Check.CUSTOM])
def test_check_covers_scope_lease_and_identity_parameters(name: str) -> None:
    operation = OPERATIONS[name]
    parameters = [*inspect.signature(operation.method).parameters][1:]
    assert ("actor" in parameters) == (operation.check is Check.SCOPE_AND_ACTOR)
    assert ("worker_id" in parameters) == (operation.check is Check.SCOPE_AND_WORKER)
    if operation.check is Check.NONE:
        assert parameters == []
    elif operation.check is not Check.ALL_SCOPES:
        assert parameters[0] == {Check.LEASE: "lease", Check.LEASES: "leases"}.get(operation.check, "scope")


def test_undeclared_queue_methods_are_not_on_a_session() -> None:
    undeclared = {name for name in dir(Queue) if not name.startswith("_")} - OPERATIONS.keys()
    assert "close" in undeclared
    assert {name for name in undeclared if hasattr(Session, name)} == {"config", "data", "failure", "transaction"}
