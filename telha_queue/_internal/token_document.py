"""The JSON document that lists a queue's access tokens. `server/tokens.py` defines its entries."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

FILE_NAME = "telha.tokens"
DAMAGE_ERRORS = (ValueError, TypeError, KeyError, RecursionError)
"""What decoding a damaged document raises."""
_VERSION = 1


class TokenDocument(NamedTuple):
    """The entries of a document."""

    tokens: list[Any]
    suspended: list[Any] | None = None
    """Tokens from a backup, which are not accepted. Empty if they are unknown, and None outside a restored queue."""

    @classmethod
    def decode(cls, data: bytes) -> TokenDocument:
        """Parse a document. Raises one of `DAMAGE_ERRORS`."""
        document = json.loads(data.decode())
        if document["version"] != _VERSION:
            raise ValueError(f"unsupported version {document['version']!r}, expected {_VERSION}")
        return cls([*document["tokens"]], [*document["suspended"]] if "suspended" in document else None)

    def all_suspended(self) -> TokenDocument:
        """Return the document of a restored queue. Any of its tokens may have been revoked after the backup."""
        return TokenDocument([], [*(self.suspended or ()), *self.tokens])

    def encode(self) -> bytes:
        """Serialize the document."""
        suspended = {} if self.suspended is None else {"suspended": self.suspended}
        return json.dumps({"version": _VERSION, "tokens": self.tokens, **suspended}, indent=1).encode()
