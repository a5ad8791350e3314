"""A request that names one large job many times takes little memory, in every operation that takes a list."""

from __future__ import annotations

import inspect
import re
import struct
from contextlib import ExitStack, closing, contextmanager, nullcontext
from pathlib import Path

import pytest

from telha_queue import JobRecord, JobSpec, Queue, Unique, connect
from telha_queue.engines.interface import Engine
from telha_queue.errors import IdempotencyConflict, PayloadTooLarge
from telha_queue.model.repeats import MAX_REPEATED_BYTES
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.shared.protocol import METHODS
from telha_queue.shared.service import Service
from telha_queue.wire.messages import CALLS, METERED
from tests.conftest import FAST_CONFIG
from tests.server.conftest import ACME
from tests.server.test_request_memory import JSON_HEADERS
from tests.torture.server.shared_frames import dial, serving

MIB = 1 << 20
MANY = 250
"""Copies of a record of 1 MiB would take over twice the memory that `bounded` allows."""


def status_bytes(name):
    return 1024 * int(re.search(rf"{name}:\s+(\d+)", Path("/proc/self/status").read_text())[1])


@contextmanager
def bounded():
    """Measure the whole process, because tracemalloc cannot see records."""
    Path("/proc/self/clear_refs").write_text("5")  # resets the peak
    before_bytes = status_bytes("VmHWM")
    yield
    assert status_bytes("VmHWM") - before_bytes < 7.5 * MAX_REPEATED_BYTES  # the peak varies from run to run


def large_job(queue, state, key="key"):
    queue.enqueue(ACME, "large", idempotency_key=key, unique=Unique(key, until=3600))
    job = queue.checkpoint(queue.lease_next(ACME, "large", worker_id="w"), bytes(MIB), durable=True)
    if state == "leased":
        return job
    return queue.release(job, delay_secs=3600) if state == "pending" else queue.fail(job, "error", retryable=False)


def in_transaction(client, add, count):
    with client.transaction() as transaction:
        for _ in range(count):
            add(transaction)
    return transaction.jobs


def retry_and_cancel(transaction, job):
    transaction.retry(ACME, job.job_id)
    transaction.cancel(ACME, job.job_id)


def enqueue_many(client, count, payload=b"", **options):
    return client.enqueue_many(ACME, [JobSpec("large", payload, **options) for _ in range(count)], atomic=False)


def renewal(job):
    return struct.pack("=B32s16sQI", 1, ACME.key, job.job_id.bytes, job.lease_generation, 1) + b"w"


REFUSED, ANSWERED = True, False
COALESCING = Unique("key", on_conflict="coalesce")
# Each case has its job's state, what happens to many repeats, and a call that names the job `n` times. A call to the
# client's `_engine` sends the repeats that `Queue` would remove.
CASES = {
    "get_by_idempotency_keys": ("leased", REFUSED, lambda c, j, n: c._engine.key_owners(ACME.key, ["key"] * n)),
    "archive": ("dead", REFUSED, lambda c, j, n: c._engine.archive_many(ACME.key, [j.job_id.bytes] * n, None, 0)),
    "purge": ("dead", REFUSED, lambda c, j, n: c._engine.purge_many(ACME.key, [j.job_id.bytes] * n)),
    "purge:unfinished": ("leased", ANSWERED, lambda c, j, n: c._engine.purge_many(ACME.key, [j.job_id.bytes] * n)),
    "enqueue_many": ("leased", REFUSED, lambda c, j, n: enqueue_many(c, n, idempotency_key="key")),
    "enqueue_many:conflict": ("leased", ANSWERED, lambda c, j, n: enqueue_many(c, n, b"other", idempotency_key="key")),
    "enqueue_many:unique": ("leased", REFUSED, lambda c, j, n: enqueue_many(c, n, unique=Unique("key"))),
    "enqueue_many:raise": ("leased", ANSWERED, lambda c, j, n: enqueue_many(c, n, unique=COALESCING)),
    "enqueue_many:coalesce": ("pending", REFUSED, lambda c, j, n: enqueue_many(c, n, unique=COALESCING)),
    "enqueue_many:dependency": ("leased", ANSWERED, lambda c, j, n: enqueue_many(c, n, depends_on=[j.job_id])),
    "enqueue": ("leased", ANSWERED, lambda c, j, n: [c.enqueue(ACME, "next", depends_on=[j.job_id] * n)] * n),
    "extend_many": ("leased", REFUSED, lambda c, j, n: c.extend_many([j] * n)),
    "complete_many": ("leased", ANSWERED, lambda c, j, n: c.complete_many([j] * n, late="accept_if_unclaimed")),
    "fail_many": ("leased", ANSWERED, lambda c, j, n: c.fail_many([(j, "error")] * n)),
    "finish_many": ("leased", ANSWERED, lambda c, j, n: c.finish_many([], failed=[(j, "error")] * n)[0]),
    "check_leases": ("leased", ANSWERED, lambda c, j, n: c.check_leases([j] * n)),
    "finished_among": ("dead", ANSWERED, lambda c, j, n: [*c._engine.finished_among([j.key] * n).values()]),
    "operate_many": ("dead", ANSWERED, lambda c, j, n: c.operate_many("retry", [j] * n) * n),
    "transact": ("leased", REFUSED, lambda c, j, n: in_transaction(c, lambda tx: tx.extend(j), n)),
    "transact:retry": ("dead", REFUSED, lambda c, j, n: in_transaction(c, lambda tx: retry_and_cancel(tx, j), n // 2)),
    "transact:enqueue": (
        "leased",
        REFUSED,
        lambda c, j, n: in_transaction(c, lambda tx: tx.enqueue(ACME, "large", idempotency_key="key"), n),
    ),
}
OWNER_CASES = {
    "finished_among": ("dead", lambda job: [job.key] * MANY),
    "load_payloads": ("leased", lambda job: [job.job_id.bytes] * MANY),
    "map_payloads": ("leased", lambda job: [job.job_id.bytes] * MANY),
    "renew": ("leased", lambda job: renewal(job) * MANY),
}
"""The methods that only a directory's owner has."""
OWNER_NAMES = {"archive_many": "archive", "purge_many": "purge", "key_owners": "get_by_idempotency_keys"}
OWNER_NAMES |= {"update_many": "extend_many"}
NAME_NO_JOBS = {"announce_worker", "configure"}
"""Their lists have schedules and settings."""


@pytest.fixture
def served(request, tmpfs_path):
    """A queue, and a client that reaches it through a listener in this process."""
    engine, listener = request.param.split("-")
    directory = tmpfs_path / "queue"
    with ExitStack() as stack:
        if engine == "postgres":
            queue, directory = stack.enter_context(connect(request.getfixturevalue("postgres_url"))), None
        else:
            queue = stack.enter_context(Queue.open(directory, FAST_CONFIG))
        if listener == "owner":
            stack.enter_context(serving(queue, directory))
            yield queue, stack.enter_context(Queue.open(directory, shared=True))
        else:
            settings = ServerSettings(http=None, **({"grpc": "127.0.0.1:0"} if listener == "grpc" else {}))
            address = stack.enter_context(Server(queue, directory, settings)).listeners[0].address
            yield queue, stack.enter_context(connect(address))


on_every_listener = pytest.mark.parametrize(
    "served", ["rocks-grpc", "rocks-local", "rocks-owner", "postgres-grpc"], indirect=True
)


def snake_case(name):
    return re.sub("(?<=.)(?=[A-Z])", "_", name.removesuffix(METERED)).lower()


def has_list(descriptor):
    """Kinds and headers name no job."""
    return any(
        field.is_repeated or field.name == "packed" or (field.message_type and has_list(field.message_type))
        for field in descriptor.fields
        if not field.name.endswith(("kinds", "headers"))
    )


def json_lists(schema, schemas, name):
    """Yield the names of the arrays in a JSON schema."""
    if "$ref" in schema:
        schema = schemas[schema["$ref"].rpartition("/")[2]]
    if schema.get("type") == "array":
        yield name
    for option in (*schema.get("anyOf", ()), *schema.get("oneOf", ()), *schema.get("allOf", ())):
        yield from json_lists(option, schemas, name)
    for field, inner in schema.get("properties", {}).items():
        yield from json_lists(inner, schemas, field)


def test_every_operation_that_takes_a_list_has_a_case(jobs, directory, http_client):
    covered = {name.partition(":")[0] for name in CASES}
    rpcs = {snake_case(name) for name, call in CALLS.items() if has_list(call.request_descriptor)}
    assert rpcs == covered | NAME_NO_JOBS

    with serving(jobs, directory) as service:
        routes = {route.name for route in Service._routes(service).values()}
    declared = {name for name, method in vars(Engine).items() if inspect.isfunction(method)}
    takes_list = {
        name
        for name in declared
        for parameter in inspect.signature(getattr(Engine, name)).parameters.values()
        if re.search(r"Sequence|list\[|Iterable|JobRecords|NewJob", str(parameter.annotation))
    }
    undeclared = routes - declared - {name for name in METHODS if "token" in METHODS[name].parameters}
    without_lists = {"retry", "cancel", "reschedule", "load_payload", "load_result"}
    without_lists |= {"clients", "describe"}
    without_lists |= {"request_hints", "hint_requests", "send_hint", "wait_hints"}  # they read no job
    without_lists |= {"failure", "recovered", "corrupt_rows", "now_us", "advance_clock", "advance_to_lead"}
    assert {OWNER_NAMES.get(name, name) for name in takes_list | undeclared - without_lists} == covered | {*OWNER_CASES}

    http = http_client()
    api, lists = http.get("/openapi.json").json(), set()
    schemas = api["components"]["schemas"]
    for path, methods in api["paths"].items():
        for route in methods.values():
            inputs = [(each["name"], each) for each in route.get("parameters", ())]
            inputs += [(path, each) for each in route.get("requestBody", {}).get("content", {}).values()]
            lists.update(name for label, each in inputs for name in json_lists(each["schema"], schemas, label))
    reply = http.post("/mcp", json={"jsonrpc": "2.0", "id": 1, "method": "tools/list"}, headers=JSON_HEADERS)
    for tool in reply.json()["result"]["tools"]:
        lists.update(json_lists(tool["inputSchema"], tool["inputSchema"].get("$defs"), tool["name"]))
    assert lists - {"kind", "kinds", "payload"} == {"/v1/bulk/enqueue", "depends_on"}  # see test_http


@pytest.mark.linux(tool="/proc")
@on_every_listener
@pytest.mark.parametrize("name", CASES)
def test_repeats_take_little_memory(served, name):
    (queue, client), (state, is_refused, call) = served, CASES[name]
    job = large_job(queue, state)
    refusal = pytest.raises(PayloadTooLarge, match="name each job or key only once") if is_refused else nullcontext()
    with bounded(), refusal:
        assert len(call(client, job, MANY)) == MANY
    if is_refused:
        assert queue.list() == [job]
        assert [outcome.job_id for outcome in call(client, job, 16)] == [job.job_id] * 16


@pytest.mark.linux(tool="/proc")
@pytest.mark.parametrize("name", OWNER_CASES)
def test_methods_of_the_owner(jobs, directory, name):
    state, argument = OWNER_CASES[name]
    job = large_job(jobs, state)
    with serving(jobs, directory), closing(dial(directory)) as channel, bounded():
        reply = channel.call(name, (argument(job),))
    if name == "finished_among":  # a waiter reads its job if it gets None
        assert [record for _, record in reply] == [job] * 16 + [None] * (MANY - 16)


@pytest.mark.linux(tool="/proc")
def test_http(jobs, http_client):
    job, http = large_job(jobs, "pending"), http_client()
    item = {"kind": "large", "scope": "acme"}
    coalescing = item | {"unique": {"key": "key", "on_conflict": "coalesce"}}
    with bounded():
        assert http.post("/v1/bulk/enqueue", json=[item | {"idempotency_key": "key"}] * MANY).json()["existing"] == MANY
        assert http.post("/v1/bulk/enqueue", json=[coalescing] * MANY).status_code == 413
        outcomes = http.post("/v1/bulk/enqueue?atomic=false", json=[coalescing] * MANY).json()["outcomes"]
        assert ({each["status"] for each in outcomes}, jobs.list()) == ({413}, [job])
        assert http.post("/v1/work-items", json=item | {"depends_on": [str(job.job_id)] * MANY}).status_code == 201
        page = http.get("/bulk/cancel/selected", params={"job": ",".join([job.job_id.hex] * MANY)})
        assert page.status_code == 200


@pytest.mark.quick
def test_http_refuses_only_the_items_whose_json_exceeds_the_limit(jobs, http_client, monkeypatch):
    monkeypatch.setattr("telha_queue.server.http.enqueue.MAX_REPEATED_BYTES", 20_000)
    jobs.enqueue(ACME, "join", idempotency_key="key", depends_on=jobs.enqueue_many(ACME, [JobSpec("part")] * 100))
    items = [{"kind": "join", "scope": "acme", "idempotency_key": key} for key in ["key"] * 5 + ["new"]]
    outcomes = http_client().post("/v1/bulk/enqueue", json=items).json()["outcomes"]
    assert [each["status"] for each in outcomes] == [200, 200, 200, 413, 413, 201]


@pytest.mark.linux(tool="/proc")
def test_redacted_repeats_are_answered(jobs, serve, make_token):
    job, secret = large_job(jobs, "dead"), make_token("bob", ACME, permissions=[Permission.ENQUEUE, Permission.WRITE])
    with connect(serve(grpc="127.0.0.1:0", http=None).listeners[0].address, token=secret) as client, bounded():
        outcomes = enqueue_many(client, MANY, idempotency_key="key")
        outcomes += client._engine.purge_many(ACME.key, [job.job_id.bytes] * MANY)
    assert [each.job_id for each in outcomes if type(each) is JobRecord] == [job.job_id] * 2 * MANY


@on_every_listener
def test_client_sends_each_key_and_id_once(served):
    queue, client = served
    job, other = large_job(queue, "dead"), queue.enqueue(ACME, "other", idempotency_key="other")
    assert client.get_by_idempotency_keys(ACME, ["key", "unknown", "other", "key"] * MANY) == [job, other, job] * MANY
    for operation in client.archive, client.purge:
        outcomes = operation(ACME, [job.job_id, other.job_id] * MANY)
        assert [isinstance(outcome, JobRecord) for outcome in outcomes] == [True, False] * MANY


def test_distinct_records_have_no_limit(jobs, serve):
    keys = [*map(str, range(20))]
    leases = [large_job(jobs, "leased", key) for key in keys]
    with connect(serve(grpc="127.0.0.1:0", http=None).listeners[0].address) as client:
        assert client._engine.key_owners(ACME.key, keys + keys[:1]) == leases + leases[:1]
        assert all(type(each) is JobRecord for each in client.extend_many(leases + leases[:1]))


def test_code_in_the_process_of_a_server_has_no_limit(jobs, serve):
    job = large_job(jobs, "leased")
    serve(http=None)
    assert all(type(each) is JobRecord for each in jobs.extend_many([job] * 20))


def test_conflicts_do_not_read_a_payload_of_another_size(postgres_url, monkeypatch):
    with connect(postgres_url) as queue:
        queue.enqueue(ACME, "large", bytes(MIB), idempotency_key="key")
        monkeypatch.delattr("telha_queue.engines.postgres.working_set.WorkingSet.payload")
        assert [*map(type, enqueue_many(queue, 2, idempotency_key="key"))] == [IdempotencyConflict] * 2
