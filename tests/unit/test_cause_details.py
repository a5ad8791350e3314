"""Failure causes keep what tells errors apart, and mask data."""

from __future__ import annotations

import random
import runpy
import string
import traceback
from uuid import UUID

import pytest
from pydantic import BaseModel, ValidationError

from telha_queue import Scope
from telha_queue.causes import cause_of
from telha_queue.search import JobFilter
from telha_queue.tasks.outcome import format_error
from telha_queue.testing import memory_queue

POOL = "HTTPConnectionPool(host='127.0.0.1', port=42907): Max retries exceeded with url: /users?id=abc (Caused by "
MASKED_POOL = "HTTPConnectionPool(host=…, port=…): Max retries exceeded with url: … (Caused by "


@pytest.fixture
def queue():
    with memory_queue() as queue:
        yield queue


@pytest.fixture
def dead(queue):
    def fail(error):
        queue.enqueue(Scope.SYSTEM, "x")
        return queue.fail(queue.lease_next(Scope.SYSTEM, worker_id="w"), error, retryable=False)

    return fail


# The messages of aiohttp 3.14, urllib3 2.8, requests 2.34, botocore 1.45, anthropic 2.25 and openai 1.x and 3.76.
@pytest.mark.quick
@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (
            "ClientResponseError: 503, message='Service Unavailable', url='http://h/u'",
            "ClientResponseError: 503, message=…, url=…",
        ),
        (
            f"RetryError: {POOL}ResponseError('too many 503 error responses'))",
            f"RetryError: {MASKED_POOL}ResponseError('too many 503 error responses'))",
        ),
        (
            f"ConnectionError: {POOL}NewConnectionError(\"HTTPConnection(host='127.0.0.1', port=43731): Failed to "
            'establish a new connection: [Errno 111] Connection refused"))',
            f"ConnectionError: {MASKED_POOL}NewConnectionError(…[Errno 111]))",
        ),
        (
            "ClientError: An error occurred (404) when calling the HeadObject operation: Not Found",
            "ClientError: An error occurred (404) when calling the HeadObject operation: Not Found",
        ),
        (
            "anthropic.OverloadedError: 529 Busy (request_id: req_011CSHoEeqs5C35K2UUqR7Fy, path: /v1/models)",
            "anthropic.OverloadedError: 529 Busy (request_id: …, path: …)",
        ),
        ("RateLimitError: Error code: 429 - Limit 30000", "RateLimitError: Error code: 429 - Limit …"),
        (
            "RateLimitError: Error code: 429 - {'error': {'message': 'Pay', 'type': 'insufficient_quota'}}",
            "RateLimitError: Error code: 429 - {…: {…: …, 'type': 'insufficient_quota'}}",
        ),
        ("gaierror: [Errno -2] Name or service not known", "gaierror: [Errno -2] Name or service not known"),
        ("('Aborted.', ConnectionResetError(104, 'Reset'))", "(…, ConnectionResetError(104, …))"),
        ("ValueError: 404 rows are missing", "ValueError: … rows are missing"),
        ("TypeError: unknown customer 'alice'", "TypeError: unknown customer …"),
        ("step load failed: KeyError('userId')", "step load failed: KeyError('userId')"),
    ],
)
def test_library_messages(dead, error, expected):
    assert cause_of(dead(error)) == expected


@pytest.mark.parametrize(
    "code",
    [
        *(f"{{}}[{key!r}]" for key in ("email", "user_id", "API_KEY", "Content-Type", "First Name", "s3_key", "größe")),
        "None.user_id",
        "undefined_name",
        "import no_such_module2",
        "(lambda a, b: 0)(1, 2, timeout=3)",
        "1 + 'a'",
        "1 < None",
        "'a' + 1",
        "len(None)",
        "int(None)",
        "{[]}",
    ],
)
def test_names_in_builtin_errors_are_kept(dead, code, tmp_path):
    (tmp_path / "code.py").write_text(code, encoding="utf-8")
    with pytest.raises((KeyError, AttributeError, NameError, ImportError, TypeError)) as raised:
        runpy.run_path(str(tmp_path / "code.py"), run_name="__main__")  # Python 3.15 warns about any other name
    assert cause_of(dead(format_error(raised.value))) == f"{raised.typename}: {raised.value}"


def test_keys_that_are_data_form_one_cause(dead):
    draw = random.Random(1)
    for number in range(100):
        keys = (
            str(number),
            f"user{number}",
            f"192.168.0.{number}",
            str(UUID(int=draw.getrandbits(128))),
            "cus_" + "".join(draw.choices(string.ascii_letters + string.digits, k=14)),
            "".join(draw.choices(string.ascii_lowercase, k=6)) + draw.choice(["@example.com", ".example.com", ".pdf"]),
        )
        assert {cause_of(dead(format_error(KeyError(key)))) for key in keys} == {"KeyError: '…'"}


@pytest.mark.quick
def test_pydantic_field_is_kept(dead):
    class Order(BaseModel):
        email: str
        prices: dict[str, list[int]] = {}

    for data, expected in [
        ({}, ": email (missing)"),
        ({"email": "a", "prices": {"ann@example.com": [1, "x"]}}, ": prices.….… (int_parsing)"),
        (3, " (model_type)"),
    ]:
        with pytest.raises(ValidationError) as raised:
            Order.model_validate(data)
        for error in (format_error(raised.value), "".join(traceback.format_exception(raised.value))):
            assert cause_of(dead(error)).endswith(f"ValidationError: … validation error for Order{expected}")


@pytest.mark.quick
@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("KeyError: 'email'", "KeyError: 'user_7'"),
        ("KeyError: 'email'", "KeyError: 7"),
        ("NameError: name 'a' is not defined", "NameError: name 'a_7' is not defined"),
        ("ApiError: {'code': 503, 'message': 'down'}", "ApiError: {'code': 'card_declined', 'message': 'no'}"),
    ],
)
def test_a_cause_selects_only_its_own_jobs(dead, queue, first, second):
    for job in dead(first), dead(second):
        assert queue.search(JobFilter(cause=cause_of(job))).jobs == [job]


@pytest.mark.quick
def test_a_message_selects_only_its_own_jobs(dead, queue):
    job, longer = dead("billing returned 401"), dead("billing returned 4010")
    assert cause_of(job) == cause_of(longer)
    assert queue.search(JobFilter(message="billing returned 401")).jobs == [job]
