"""Type stubs for ext/_typed.pyx: the TYPED codec's fast path for plain values."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Self, final

@final
class Shape:
    types: frozenset[type]
    items: Shape | None
    convert: Callable[[Any], object] | None
    fields: list[tuple[str, str, Shape]] | None
    may_omit: Callable[[Any, str], bool] | None
    def __new__(
        cls,
        types: Iterable[type],
        items: Shape | None = None,
        convert: Callable[[Any], object] | None = None,
        fields: list[tuple[str, str, Shape]] | None = None,
        may_omit: Callable[[Any, str], bool] | None = None,
    ) -> Self: ...

@final
class PlainFormat:
    def __new__(
        cls,
        shape: Shape | Mapping[str, Shape],
        encode_other: Callable[[Any], bytes],
        decode_other: Callable[[bytes], Any],
    ) -> Self: ...
    def encode(self, value: Any) -> bytes: ...
    def decode(self, encoded: bytes) -> Any: ...
