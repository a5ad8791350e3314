"""Records the statements of this process and the size of their replies."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from telha_queue.engines.postgres.session import Session


@contextmanager
def reply_sizes() -> Iterator[list[int]]:
    """Yield a list that receives the bytes of each statement's reply, counting 8 for a value that is not `bytea`."""
    sizes: list[int] = []
    execute = Session.execute

    def recording(*arguments):
        rows = execute(*arguments)
        sizes.append(sum(len(value) if isinstance(value, bytes) else 8 for row in rows for value in row))
        return rows

    with patch.object(Session, "execute", recording):
        yield sizes
