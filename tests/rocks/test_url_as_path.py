"""A database URL that is passed where a directory is expected."""

from pathlib import Path

import pytest

from telha_queue import Queue
from telha_queue.errors import InvalidPath

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("shared", [False, True])
@pytest.mark.parametrize("path_type", [str, Path])
@pytest.mark.parametrize("scheme", ["postgres", "postgresql+psycopg"])
def test_the_error_points_to_connect_and_omits_the_password(scheme, path_type, shared):
    with pytest.raises(InvalidPath, match=r"telha_queue\.connect") as caught:
        Queue.open(path_type(f"{scheme}://user:hunter2@/jobs"), shared=shared)
    assert "hunter2" not in str(caught.value)
