"""Adjusts the JSON of pydantic models for the TYPED codec, so that ordinary validation restores them.

Pydantic writes every field, under its serialization alias. It reads fields under their validation aliases, and marks
each one that it finds as set. The adjusted JSON therefore uses validation aliases and omits unset fields.
"""

from __future__ import annotations

import math
from collections import OrderedDict, deque
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any, Literal, get_args, get_origin

from pydantic import AliasChoices, AliasPath, BaseModel, RootModel
from pydantic.fields import FieldInfo
from pydantic_core import from_json, to_json

from telha_queue.tasks.codecs.typed_equality import EXCLUDED, MASKED, SECRETS, Difference, fields_of, find_difference
from telha_queue.tasks.codecs.typed_items import items_of, was_read

_Field = tuple[type, str]
_Path = list[str | int]

_SEQUENCES = (list, tuple, deque)
_COLLECTIONS = (*_SEQUENCES, set, frozenset)
_CONSTANT_FACTORIES = (*_COLLECTIONS, dict, OrderedDict, str, bytes, int, float, bool)


def encode_models(value: Any, dumped: bytes, verify: Callable[[bytes], None], *, writes_tags: bool) -> bytes:
    """Return the JSON that `verify` accepts with the fewest unset fields, or raise the ValueError of `verify`.

    `dumped` is pydantic's JSON for `value`. With `writes_tags`, a field that has only one possible value is always
    written, because it may identify a member of a union.
    """
    document = from_json(dumped)
    unset: dict[_Field, None] = {}

    def attempt(written: Collection[_Field]) -> bytes:
        adjusted = _Adjuster(written, unset, writes_tags).adjust(value, document)
        encoded = dumped if adjusted == document else to_json(adjusted)
        verify(encoded)
        return encoded

    try:
        return attempt(())
    except ValueError as error:
        failure = error
    # A union or a validator may need some of the unset fields.
    needed = set(unset)
    with suppress(ValueError):
        encoded = attempt(needed)
        for field in list(unset):
            with suppress(ValueError):
                encoded = attempt(needed - {field})
                needed.remove(field)
        return encoded
    with suppress(ValueError):  # a custom serializer may have chosen the names already
        verify(dumped)
        return dumped
    raise failure


def may_omit(writes_tags: bool, model: BaseModel, name: str) -> bool:
    """Whether a field is left out of the JSON, unless a union or a validator turns out to need it."""
    field = _declared_fields(model)[name]
    if not _is_implied(model, name, field):
        return False
    return not (writes_tags and get_origin(field.annotation) is Literal and len(get_args(field.annotation)) == 1)


def find_withheld(value: Any, path: tuple[object, ...] = ()) -> Iterator[Difference]:
    """Yield the secrets and the required, excluded fields in a value, which can make its JSON invalid."""
    if isinstance(value, SECRETS):
        yield Difference(MASKED, path)
    for name, field in _declared_fields(value).items():
        if field.exclude and field.is_required():
            yield Difference(EXCLUDED, (*path, name))
    members: Any = fields_of(value) or value
    if isinstance(members, _COLLECTIONS):
        members = dict(enumerate(members))
    for key, member in members.items() if isinstance(members, dict) else ():
        yield from find_withheld(member, (*path, key))


def find_dropped_keys(given: Any, valid: Any, models: Collection[type]) -> Iterator[tuple[type, object]]:
    """Yield each key that validation has ignored in making one of `models` from a dict, after the model's class."""
    if given is valid:
        return
    pairs: list[tuple[Any, Any]] = []
    if isinstance(valid, RootModel):
        pairs = [(given, valid.root)]
    elif isinstance(given, Mapping) and isinstance(valid, BaseModel):
        used: set[object] = {*(valid.model_extra or ())}
        for name, field in _declared_fields(valid).items():
            paths = [path for path in _validation_paths(valid, name, field) if path[0] in given]
            used.update(path[0] for path in paths)
            if paths and len(paths[0]) == 1:
                pairs.append((given[paths[0][0]], vars(valid).get(name)))
        if type(valid) in models:
            yield from ((type(valid), key) for key in given if key not in used)
    elif isinstance(given, Mapping) and isinstance(valid, Mapping):
        pairs = [(given[key], member) for key, member in valid.items() if key in given]
    elif isinstance(valid, _SEQUENCES) and (was_read(given) or isinstance(given, _SEQUENCES)):
        pairs = [*zip(items_of(given), valid, strict=False)]
    for pair in pairs:
        yield from find_dropped_keys(*pair, models)


class _Adjuster:
    """Walks a value and its JSON together. Where a custom serializer changed the shape, the JSON is left as it is."""

    def __init__(self, written: Collection[_Field], unset: dict[_Field, None], writes_tags: bool) -> None:
        self._written = written
        """The fields to write even where they are unset."""
        self._unset = unset
        """Collects the fields that could be omitted, in a repeatable order."""
        self._writes_tags = writes_tags

    def adjust(self, value: Any, document: Any) -> Any:
        """Return an adjusted copy of `document`."""
        if isinstance(value, RootModel):
            return self.adjust(value.root, document)
        if type(document) is list and was_read(value):
            value = items_of(value)
        if type(document) is list and isinstance(value, _COLLECTIONS) and len(value) == len(document):
            return list(map(self.adjust, value, document))
        if type(document) is dict and (fields := fields_of(value)) is not None:
            return self._adjust_object(value, fields, document)
        if type(document) is dict and isinstance(value, Mapping) and len(value) == len(document):
            return dict(zip(document, map(self.adjust, value.values(), document.values()), strict=True))
        if document is None and isinstance(value, float) and not math.isfinite(value):  # a model writes null by default
            return from_json(to_json(value, inf_nan_mode="strings"))
        return document

    def _adjust_object(self, value: Any, fields: dict[str, Any], document: dict[str, Any]) -> dict[str, Any]:
        declared = _declared_fields(value)
        names = {(name in declared and declared[name].serialization_alias) or name: name for name in fields}
        adjusted: dict[str, Any] = {}
        for key, member in document.items():
            name = names.get(key)
            if name is None:
                adjusted[key] = member
            elif name not in declared:
                adjusted[key] = self.adjust(fields[name], member)
            elif not self._omits(value, name):
                path = _validation_path(value, name, declared[name], key)
                _insert(adjusted, path, self.adjust(fields[name], member))
        return adjusted

    def _omits(self, value: Any, name: str) -> bool:
        if not isinstance(value, BaseModel) or not may_omit(self._writes_tags, value, name):
            return False
        self._unset[type(value), name] = None
        return (type(value), name) not in self._written


def _declared_fields(value: Any) -> Mapping[str, FieldInfo]:
    """Return the fields of a model or a pydantic dataclass."""
    return getattr(type(value), "__pydantic_fields__", {})


def _is_implied(model: BaseModel, name: str, field: FieldInfo) -> bool:
    """Whether a field is unset and still has a default that does not depend on when or where it is computed."""
    if name in model.model_fields_set:
        return False
    value = vars(model).get(name)
    factory: Any = field.default_factory
    if factory is None:
        return find_difference(value, field.default) is None
    if factory is type(value) and isinstance(value, BaseModel):
        return not value.model_extra and all(_is_implied(value, *item) for item in _declared_fields(value).items())
    return factory is type(value) and factory in _CONSTANT_FACTORIES and value == factory()


def _validation_path(value: Any, name: str, field: FieldInfo, key: str) -> _Path:
    """Return a place from which validation reads the field, preferring `key`, under which it was written."""
    alias = field.validation_alias
    if alias is None:
        return [name]
    config = value.model_config if isinstance(value, BaseModel) else value.__pydantic_config__
    if config.get("validate_by_alias") is False:
        return [name]
    if key == name and (config.get("validate_by_name") or config.get("populate_by_name")):
        return [name]
    choices = alias.choices if isinstance(alias, AliasChoices) else [alias]
    if key in choices:
        return [key]
    return choices[0].path if isinstance(choices[0], AliasPath) else [choices[0]]


def _validation_paths(model: BaseModel, name: str, field: FieldInfo) -> list[_Path]:
    """Return every place from which validation reads the field, in the order in which it tries them."""
    alias = field.validation_alias
    preferred = _validation_path(model, name, field, name)
    if alias is None or model.model_config.get("validate_by_alias") is False:
        return [preferred]
    choices = alias if isinstance(alias, AliasChoices) else AliasChoices(alias)
    return [*choices.convert_to_aliases(), preferred]


def _insert(parent: Any, path: _Path, member: Any) -> Any:
    """Put `member` at `path` in `parent`, creating objects and arrays as needed, and return the parent."""
    if not path:
        return member
    step, rest = path[0], path[1:]
    if isinstance(step, str):
        parent = parent if isinstance(parent, dict) else {}
        parent[step] = _insert(parent.get(step), rest, member)
    else:
        parent = parent if isinstance(parent, list) else []
        parent += [None] * ((step + 1 if step >= 0 else -step) - len(parent))
        parent[step] = _insert(parent[step], rest, member)
    return parent
