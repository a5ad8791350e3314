"""A request takes at most about 12 times its size in memory, and the largest valid requests are still accepted."""

from __future__ import annotations

import json
import re
import tracemalloc
from contextlib import contextmanager, nullcontext, suppress
from uuid import uuid4

import grpc
import pytest
from google.protobuf.descriptor import FieldDescriptor

from telha_queue import JobSpec, Unique, connect
from telha_queue.errors import InvalidArgument, JobError
from telha_queue.server.address import Exposure
from telha_queue.server.grpc.bounds import check_bounds
from telha_queue.server.grpc.dispatcher import Dispatcher
from telha_queue.server.pages.forms import MAX_FORM_BYTES
from telha_queue.server.pages.payload_field import MAX_EDITABLE_BYTES
from telha_queue.server.session import SessionFactory
from telha_queue.wire import messages
from telha_queue.wire.messages import CALLS
from tests.server.conftest import ACME, read_to_eof

SIZE = 300_000
FIXED_BYTES = 1_000_000
"""Allowance for work that does not grow with the request."""
WIDE = "😀"
"""One such character makes a Python string take four bytes for each of its characters."""
JSON_HEADERS = {"Content-Type": "application/json", "Accept": "application/json, text/event-stream"}


@contextmanager
def bounded(size_bytes, case):
    tracemalloc.start()
    try:
        yield
        _, peak_bytes = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert peak_bytes < 13 * size_bytes + FIXED_BYTES, case  # 11 is enough with the newest dependencies


def many(item):
    return ",".join([item] * (SIZE // (len(item) + 1)))


def mcp_call(arguments):
    params = f'{{"name":"list_work_items","arguments":{arguments}}}'
    return f'{{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{params}}}'


def json_cases():
    keys = ",".join(f'"{number:x}":0' for number in range(SIZE // 9))
    small_job = '{"kind":"x","payload":[' + ",".join(["{}"] * 600) + "]}"
    return [
        ("/v1/work-items", '{"kind":"x","payload":[' + many("{}") + "]}", 201),
        ("/v1/work-items", '{"kind":"x","payload_json":{' + keys + "}}", 201),
        ("/v1/work-items", '{"kind":"x","source":[' + many("[]") + "]}", 201),
        ("/v1/work-items", '{"kind":"x","payload":"' + "a" * SIZE + WIDE + '"}', 201),
        ("/v1/work-items", '{"kind":"x","payload_json":"' + "a" * SIZE + WIDE + '"}', 201),
        ("/v1/bulk/enqueue", f"[{many(small_job)}]", 200),
        ("/v1/bulk/enqueue", f"[{many('{}')}]", 422),
        ("/v1/bulk/enqueue?atomic=false", '[{"kind":"x"},{"kind":"x","paylod":[' + many("{}") + "]}]", 200),
        ("/v1/work-items", '{"kind":"x","scope":"' + "/" * SIZE + WIDE + '"}', 422),
        ("/v1/work-items", "{" + keys + "}", 422),
        ("/v1/limits", '{"name":"x","running":1,"kinds":[' + many("{}") + "]}", 422),
        ("/v1/bulk/retry", '{"filter":{"kind":[' + many("1") + "]}}", 422),
        ("/v1/bulk/retry", '{"filter":{"since":"' + "1h" * 8000 + '"}}', 422),
        ("/mcp", mcp_call('{"since":"' + "1h" * (SIZE // 2) + '"}'), 422),
        ("/mcp", mcp_call("{" + keys + "}"), 422),
        ("/mcp", mcp_call('{"kind":[' + many(f'"{"é" * 4000}{WIDE}"') + "]}"), 200),
        ("/mcp", mcp_call('{"kind":[' + many(f'"{"a" * 8000}{WIDE}"') + "]}"), 200),
        ("/mcp", mcp_call('{"kind":[' + many("[]") + "]}"), 422),
    ]


def test_json_bodies(http_client):
    http = http_client()
    for path, text, status in json_cases():
        http.post(path, content=b"{}", headers=JSON_HEADERS)  # loads what the route needs
        body = text.encode()
        with bounded(len(body), text[:50]):
            assert http.post(path, content=body, headers=JSON_HEADERS).status_code == status, text[:50]


def test_forms(jobs, http_client):
    http, path = http_client(), f"/jobs/{jobs.enqueue(ACME, 'x').job_id}/copy"
    token = re.search(r'name="form_token" value="(\w+)"', http.get(path).text)[1]
    for fields, status in [
        ("a&" * (SIZE // 2), 422),
        ("payload=" + "a\r" * (SIZE // 2) + WIDE, 303),
        ("payload=" + "%41" * MAX_FORM_BYTES, 413),
    ]:
        body = f"form_token={token}&{fields}".encode()
        with bounded(len(body), fields[:20]):
            assert http.post(path, content=body).status_code == status, fields[:20]
    # Escapes take far more memory, which only the limit on a form's size bounds. It admits every editable payload.
    body = f"form_token={token}&payload={'%0D%0A' * MAX_EDITABLE_BYTES}".encode()
    with bounded(7 * MAX_FORM_BYTES, "escapes"):
        assert http.post(path, content=body).status_code == 303
    assert [job.payload for job in jobs.list()][1:] == [
        b"a\n" * (SIZE // 2) + WIDE.encode(),
        b"\n" * MAX_EDITABLE_BYTES,
    ]


def test_query_strings_and_headers(serve, dial):
    server = serve()
    for head, status in [
        ("/v1/work-items?" + "kind=a&" * 63 + "kind=a HTTP/1.1\r\n", b"200"),
        ("/v1/work-items?" + "kind=&" * 10_000 + " HTTP/1.1\r\n", b"422"),
        ("/v1/work-items?since=%1C12 HTTP/1.1\r\n", b"422"),
        ("/v1/work-items?since=%1C1750000000000000 HTTP/1.1\r\n", b"200"),
        ("/v1/work-items?since=" + "1h" * 30_000 + " HTTP/1.1\r\n", b"422"),
        ("/healthz HTTP/1.1\r\n" + "a:\r\n" * 10_000, b"400"),
    ]:
        connection, request = dial(server), f"GET {head}Host: localhost\r\nConnection: close\r\n\r\n".encode()
        with bounded(len(request), head[:30]) if len(request) > 1000 else nullcontext():
            connection.sendall(request)
            assert read_to_eof(connection).split()[1] == status, head[:30]


def test_body_is_not_parsed_without_a_token(http_client, make_token):
    make_token("bob")
    assert http_client().post("/v1/work-items", content=b"{", headers=JSON_HEADERS).status_code == 401


def field_bytes(number, value):
    size, length = len(value), b""
    while size > 127:
        size, length = size >> 7, length + bytes([size & 127 | 128])
    tag = number << 3 | 2
    return (bytes([tag]) if tag < 128 else bytes([tag & 127 | 128, tag >> 7])) + length + bytes([size]) + value


def encodings(descriptor, fill):
    """Yield a message for each field, at any depth, for which `fill` returns an encoding."""
    for field in descriptor.fields:
        if data := fill(field):
            yield field.full_name, data
        for name, inner in encodings(field.message_type, fill) if field.message_type else ():
            yield name, field_bytes(field.number, inner)


def test_every_repeated_field_is_refused_before_parsing():
    """Protobuf's own memory is invisible to tracemalloc."""

    def repeat(field):
        if field.type == FieldDescriptor.TYPE_INT64:
            return field.is_repeated and field_bytes(field.number, bytes(30_000))
        limit = 1024 if field.name in ("prefixes", "exact", "schedules") else 1000
        return field.is_repeated and field_bytes(field.number, b"") * (limit + 2)

    descriptors = {messages.LocalCall.DESCRIPTOR, *(call.request_descriptor for call in CALLS.values())}
    cases = [(descriptor, data) for descriptor in descriptors for _, data in encodings(descriptor, repeat)]
    cases.append((messages.EnqueueManyRequest.DESCRIPTOR, field_bytes(2, field_bytes(8, b"") * 100) * 1000))
    assert len(cases) > 30
    for descriptor, data in cases:
        with pytest.raises(InvalidArgument, match="has more"):
            check_bounds(descriptor, data)


@pytest.mark.parametrize("content", ["packed", "text"])
def test_every_string_and_packed_field(jobs, tokens, content):
    def fill(field):
        if content == "packed":
            return field.name == "packed" and field_bytes(field.number, bytes(7 * 60 * 1000))
        return field.type == FieldDescriptor.TYPE_STRING and field_bytes(field.number, b"\1" * SIZE + WIDE.encode())

    dispatcher = Dispatcher(SessionFactory(jobs, tokens, None), Exposure.OWNER, 2 * SIZE, "")
    session = dispatcher.authenticate({})
    valid = {"scope": messages.Scope(name="acme"), "job_id": bytes(16)}
    valid["lease"] = messages.Lease(scope_key=ACME.key, job_id=bytes(16), worker_id="w", lease_generation=1)
    for call in (call for call in CALLS.values() if call.name != "LeaseStream"):
        request = call.decode_request(b"")
        base = type(request)(**{name: value for name, value in valid.items() if hasattr(request, name)})
        for name, data in encodings(call.request_descriptor, fill):
            message = base.SerializeToString() + data
            with bounded(len(message), (call.name, name)), suppress(JobError):
                dispatcher.execute(call, session, {}, message)


@pytest.mark.quick
def test_services_without_a_token_take_only_small_requests(serve):
    with grpc.insecure_channel(serve(http=None).listeners[0].address) as channel:
        check = channel.unary_unary("/grpc.health.v1.Health/Check")
        assert check(b"")
        with pytest.raises(grpc.RpcError) as caught:
            check(field_bytes(1, b"a" * SIZE))
        assert caught.value.code() is grpc.StatusCode.INTERNAL


def test_largest_valid_requests_are_accepted(jobs, serve, http_client):
    server = serve()
    ids = [job.job_id for job in jobs.enqueue_many(ACME, [JobSpec("x")] * 1000)]
    headers = dict.fromkeys("abcdefghijklmnop", "")
    with connect(server.listeners[0].address) as client, client.transaction() as transaction:
        for number in range(1000):
            options = {"unique": Unique(str(number)), "depends_on": ids if number < 40 else None}
            transaction.enqueue(ACME, "x", headers=headers, **options)
            transaction.put("notes", b"%d" % number, b"")
    fields = http_client(server=server).get("/openapi.json").json()["components"]["schemas"]["NewWorkItem"]
    job = dict.fromkeys(fields["properties"]) | {"kind": "x", "scope": "acme", "priority": 1, "headers": headers}
    job |= {"dependency_policy": "hold", "depends_on": [], "cost": 1}
    items = [job | {"unique": {"key": uuid4().hex, "until": "done", "on_conflict": "raise"}} for _ in range(1000)]
    items[:40] = [item | {"depends_on": [*map(str, ids)]} for item in items[:40]]
    response = http_client(server=server).post("/v1/bulk/enqueue", content=json.dumps(items), headers=JSON_HEADERS)
    assert response.json()["created"] == 1000
