"""Stored errors name their classes. Both this release and 0.7.0 find the library's own under those names."""

import json
import subprocess
import sys

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.tasks.completing import InvalidCompletion
from telha_queue.worker import BadPayload, Permanent, Released, Retry, Throttled
from telha_queue.workflows.failures import describe_error, rebuild_error
from tests.compat.released_code import build_release

STORED_PATHS = {
    BadPayload: "telha_queue.worker.codecs:BadPayload",
    Permanent: "telha_queue.worker.retry_classification:Permanent",
    Released: "telha_queue.worker.retry_classification:Released",
    Retry: "telha_queue.worker.retry_classification:Retry",
    Throttled: "telha_queue.worker.retry_classification:Throttled",
}
EXCHANGE = """
import json, sys
from telha_queue.workflows.failures import describe_error, rebuild_error

print(json.dumps([describe_error(rebuild_error(each)) for each in json.load(sys.stdin)]))
"""


@pytest.mark.quick
@pytest.mark.parametrize(("error_class", "path"), STORED_PATHS.items())
def test_stored_name_is_written_and_read(error_class, path):
    description = describe_error(error_class("declined"))
    assert description["classes"][0] == path
    assert type(rebuild_error(description | {"required": path})) is error_class  # 0.7.0 requires it


def test_errors_pass_through_the_previous_release():
    errors = [each("declined") for each in (*STORED_PATHS, InvalidCompletion)]
    written = json.dumps([*map(describe_error, errors)])
    returned = subprocess.check_output([sys.executable, "-c", EXCHANGE], input=written, text=True, cwd=build_release())
    *known, unknown = map(rebuild_error, json.loads(returned))
    assert [type(each) for each in known] == [*STORED_PATHS]
    assert isinstance(unknown, InvalidArgument)
