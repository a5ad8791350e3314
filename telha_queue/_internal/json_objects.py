"""JSON decoding that rejects an object with a repeated name, where `json.loads` would keep only the last value."""

from __future__ import annotations

import json
from collections import Counter
from typing import Any

from telha_queue.errors import InvalidArgument, short_repr


class DuplicateName(InvalidArgument):
    """A name appears twice in one JSON object."""

    def __init__(self, name: str) -> None:
        super().__init__(f"the name {short_repr(name)} appears twice in one object")
        self.name = name


def _without_duplicates(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    document = dict(pairs)
    if len(document) < len(pairs):
        [(name, _)] = Counter(name for name, _ in pairs).most_common(1)
        raise DuplicateName(name)
    return document


decode_without_duplicates = json.JSONDecoder(object_pairs_hook=_without_duplicates).decode
