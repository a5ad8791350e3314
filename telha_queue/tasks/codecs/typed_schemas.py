"""Inspects and rewrites pydantic's core schemas for the TYPED codec.

Pydantic validates an `Iterable` lazily, as a single-use iterator. A union therefore picks a member without seeing the
items, and the serializer of one member consumes them before the next is tried. The rewritten schemas use lists.
"""

from __future__ import annotations

from abc import ABCMeta
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, Literal, get_type_hints

from pydantic import BaseModel
from pydantic_core import CoreConfig, PydanticOmit, PydanticUseDefault, SchemaValidator, core_schema

from telha_queue.tasks.codecs.typed_conversions import names_generator, read_iterators, read_model_iterators
from telha_queue.tasks.codecs.typed_items import Items, UnionItems, generate, is_iterable, items_of

UNIONS = ("union", "tagged-union")
_STRINGS = {"str", "bytes", "literal"}
_NOT_ITERABLE = {"int", "float", "bool", "none"}
_CONSTRAINTS = ("gt", "ge", "lt", "le", "min_length", "max_length", "pattern", "now_op", "multiple_of")
_PARSING_MODULES = ("pydantic._internal", "pydantic.networks")
"""Their validators build the values of types, such as paths and URLs."""
_DATA_KEYS = ("default", "metadata", "expected", "members", "config")
"""The entries of a schema that hold the application's values."""


def schema_nodes(node: Any, seen: set[int], definitions: Mapping[str, Any] | None = None) -> Iterator[dict[Any, Any]]:
    """Yield every dict in a core schema, and in those `definitions` to which it refers."""
    if isinstance(node, (dict, list, tuple)) and id(node) not in seen:
        seen.add(id(node))
        if isinstance(node, dict):
            yield node
            if definitions and node.get("type") == "definition-ref":
                yield from schema_nodes(definitions.get(node["schema_ref"]), seen, definitions)
        for key, child in node.items() if isinstance(node, dict) else enumerate(node):
            if not _holds_data(node, key):
                yield from schema_nodes(child, seen, definitions)


def _holds_data(node: Any, key: object) -> bool:
    """Whether an entry is a default or an example, which may resemble a schema. A field can have the same name."""
    return key in ("default", "metadata") and isinstance(node.get("type"), str)


def ignoring_unknown_fields(schema: Any, *, except_in: type | None = None) -> Any:
    """Copy a schema, so that it ignores the fields that it would forbid. Those that it allows are still kept.

    The class `except_in` goes on forbidding them, but not the classes of its fields.
    """

    def changes(node: dict[Any, Any]) -> dict[str, Any]:
        if except_in is not None and node.get("cls") is except_in:
            return {"extra_behavior": "forbid"}
        return {key: "ignore" for key in ("extra_behavior", "extra_fields_behavior") if node.get(key) == "forbid"}

    return _rewritten(schema, changes)


def with_validator_before_decimals(schema: Any, validator: Callable[[Any], Any]) -> Any:
    """Copy a schema, so that a function converts the input of each `Decimal`."""

    def changes(node: dict[Any, Any]) -> dict[str, Any]:
        if node.get("type") != "decimal":
            return {}
        # After a function, the input is no longer JSON, so a strict Decimal would reject a string.
        decimal: Any = {key: each for key, each in node.items() if key != "ref"} | {"strict": False}
        return {**core_schema.no_info_before_validator_function(validator, decimal)}

    return _rewritten(schema, changes)


def keeping_unrelated_dicts(schema: Any) -> Any:
    """Copy a schema, so that no union turns a dict into a model that ignores all its keys. Return it if none would.

    A dict that has some of the fields stays a model, because it may be a stored one from which a field was removed.
    """
    definitions = {each["ref"]: each for each in schema.get("definitions", ())}

    def changes(node: dict[Any, Any]) -> dict[str, Any]:
        first = _unrelated_dicts(node, definitions) if node.get("type") == "union" else []
        return {"choices": _rewritten([*first, *node["choices"]], changes)} if first else {}

    return _rewritten(schema, changes) if any(map(changes, schema_nodes(schema, set()))) else schema


def models_in_unions(schema: Any) -> set[type]:
    """Return the model classes that occur, at any depth, in a member of a union."""
    definitions = {each["ref"]: each for each in schema.get("definitions", ())}
    unions = [node for node in schema_nodes(schema, set()) if node.get("type") == "union"]
    return {node["cls"] for node in schema_nodes(unions, set(), definitions) if node.get("type") == "model"}


def _unrelated_dicts(union: dict[str, Any], definitions: Mapping[str, Any]) -> list[Any]:
    """Return the dicts that follow a model without required fields, restricted to keys that no member declares."""
    declared: set[object] = set()

    def check_key(key: object) -> object:
        if key in declared:
            raise ValueError("another member of the union has this field")
        return key

    dicts, follows_model = [], False
    for choice in union.get("choices", ()):
        layers = [*_layers(choice[0] if isinstance(choice, tuple) else choice, definitions)]
        if any(map(_may_use_any_key, layers)):
            return []
        member, fields = layers[0], layers[-1].get("fields", {})
        declared.update(_field_keys(fields))
        if layers[-1]["type"] == "model-fields":
            follows_model |= all(field["schema"]["type"] == "default" for field in fields.values())
        elif follows_model and member["type"] in ("dict", "any"):
            if any(each is union for each in schema_nodes(member, set(), definitions)):
                return []  # a second member would double the work at each level of the recursion
            keys = core_schema.no_info_after_validator_function(check_key, member.get("keys_schema", {"type": "any"}))
            restricted = {"min_length": 1, **member, "type": "dict", "keys_schema": keys}
            restricted.pop("ref", None)
            dicts.append((restricted, "dict"))
    return dicts


def _layers(node: Any, definitions: Mapping[str, Any]) -> Iterator[Any]:
    """Yield a schema and those that it wraps."""
    while node is not None:
        node = definitions.get(node.get("schema_ref"), node)
        yield node
        node = None if node.get("root_model") else node.get("schema")


def _may_use_any_key(node: Any) -> bool:
    is_opaque = node["type"] in (*UNIONS, "function-before", "function-wrap", "function-plain")
    allows_extra = node.get("config", {}).get("extra_fields_behavior") == "allow"
    return bool(is_opaque or allows_extra or node.get("custom_init") or node.get("root_model"))


def _field_keys(fields: Any) -> Iterator[object]:
    """Yield the names and aliases of the fields of a model, a TypedDict or a dataclass."""
    for name, field in fields.items() if isinstance(fields, dict) else ((each["name"], each) for each in fields):
        yield name
        alias = field.get("validation_alias", [])
        for path in alias if isinstance(alias, list) else [alias]:
            yield path[0] if isinstance(path, list) else path


def with_post_init_as_validator(schema: Any) -> Any:
    """Copy a schema, so that a validator calls each `__post_init__` and `model_post_init`, and can be skipped."""

    def changes(node: dict[Any, Any]) -> dict[str, Any]:
        if node.get("type") not in ("dataclass", "model") or not node.get("post_init") or _needs_own_init(node):
            return {}
        instance = {key: each for key, each in node.items() if key not in ("post_init", "ref")}
        # The node keeps its `ref`, and also the class's other keys, which pydantic ignores.
        return {**core_schema.no_info_after_validator_function(_call_post_init, _rewritten(instance, changes))}

    return _rewritten(schema, changes)


def _needs_own_init(node: dict[Any, Any]) -> bool:
    """Whether a class has an `__init__` that calls the hook, or an `InitVar` that only pydantic can pass to it."""
    if node["type"] == "model":
        return bool(node.get("custom_init"))
    *_, arguments = _layers(node, {})
    return any(field.get("init_only") for field in arguments["fields"])


def _call_post_init(instance: Any) -> Any:
    if isinstance(instance, BaseModel):
        instance.model_post_init(None)
    else:
        instance.__post_init__()
    return instance


def skipping_broken_validators(schema: Any) -> Any:
    """Copy a schema, so that a validator is skipped if it raises an exception at which pydantic would abort.

    That must not count as a rejection, after which a union would choose another member than it once did.
    """

    def changes(node: dict[Any, Any]) -> dict[str, Any]:
        if not _is_check(node):
            return {}
        validator = _skipped_if_broken(node["function"]["function"], is_wrap=node["type"] == "function-wrap")
        return {"function": node["function"] | {"function": validator}}

    return _rewritten(schema, changes)


def _skipped_if_broken(validator: Callable[..., Any], *, is_wrap: bool) -> Callable[..., Any]:
    def validate(value: Any, *arguments: Any) -> Any:
        try:
            return validator(value, *arguments)
        except (ValueError, AssertionError, PydanticOmit, PydanticUseDefault):  # pydantic acts on these
            raise
        except Exception:  # noqa: BLE001  # validators are user code
            return arguments[0](value) if is_wrap else value

    return validate


def without_checks(node: Any, *, reverses_unions: bool = False) -> Any:
    """Copy a schema, so that only types can reject a value. A validator still runs, and is skipped if it raises.

    Checks can decide what a union or a wrap validator returns, so those are tried with their checks first.
    """

    def copy(child: Any) -> Any:
        return without_checks(child, reverses_unions=reverses_unions)

    if type(node) in (list, tuple):
        return type(node)(map(copy, node))
    if type(node) is not dict:
        return node
    if not isinstance(kind := node.get("type"), str):  # a map of fields, or of a tagged union's members
        return {name: copy(each) for name, each in node.items()}
    kept = (key for key in node if key not in _CONSTRAINTS)
    copied = {key: node[key] if key in (*_DATA_KEYS, "serialization") else copy(node[key]) for key in kept}
    if _is_check(node):
        validator = node["function"]["function"]
        copied["function"]["function"] = _skipped_on_error(validator, is_wrap=kind == "function-wrap")
    if kind == "union" and reverses_unions:
        copied["choices"].reverse()
    if kind in ("union", "function-wrap"):
        copied = {"type": "union", "mode": "left_to_right", "choices": [node, copied]}
    if kind == "definitions":  # the parts that keep their checks refer to the originals
        copied["definitions"] += node["definitions"]
    return copied | {key: f"unchecked {node[key]}" for key in ("ref", "schema_ref") if key in node}


def _is_check(node: dict[Any, Any]) -> bool:
    """Whether a schema has a validator that can be skipped. That of a serializer has a bare function."""
    is_function = node.get("type") in ("function-before", "function-after", "function-wrap")
    if not (is_function and isinstance(node["function"], dict)):
        return False
    return not _is_parser(node["function"]["function"])


def _is_parser(validator: object) -> bool:
    return isinstance(validator, type) or str(getattr(validator, "__module__", "")).startswith(_PARSING_MODULES)


def _skipped_on_error(validator: Callable[..., Any], *, is_wrap: bool) -> Callable[..., Any]:
    def validate(value: Any, *arguments: Any) -> Any:
        try:
            return validator(value, *arguments)
        except (ValueError, AssertionError):
            return arguments[0](value) if is_wrap else value

    return validate


def build_validator(schema: Any, config: CoreConfig) -> SchemaValidator:
    """Build the validator of a rewritten schema, including its models."""
    try:
        return SchemaValidator(schema, config, _use_prebuilt=False)
    except TypeError:  # pydantic 2.12 lacks the option
        return SchemaValidator(_rewritten(schema, _hide_validator), config)


def _rewritten(node: Any, changes: Callable[[dict[Any, Any]], dict[str, Any]]) -> Any:
    """Copy a schema, and update each dict in it with its `changes`."""
    if type(node) in (list, tuple):
        return type(node)(_rewritten(each, changes) for each in node)
    if type(node) is not dict:
        return node
    copied = {key: each if _holds_data(node, key) else _rewritten(each, changes) for key, each in node.items()}
    return copied | changes(node)


def _hide_validator(node: dict[Any, Any]) -> dict[str, Any]:
    # A custom `__init__` must be called, and always uses the model's own validator.
    is_replaceable = node.get("type") in ("model", "dataclass") and not node.get("custom_init")
    return {"cls": _proxy_of(node["cls"])} if is_replaceable and hasattr(node.get("cls"), "__pydantic_fields__") else {}


def _proxy_of(cls: Any) -> type:
    """Return a class that accepts and creates instances of `cls`, but has no validator or serializer to reuse."""
    proxy = ABCMeta(cls.__name__, (), {"__new__": lambda _: cls.__new__(cls)})
    proxy.register(cls)
    return proxy


class EagerSchema:
    """Copies a schema, so that it reads each iterable in full."""

    def __init__(self, schema: Any, annotation: Any, purpose: Literal["validator", "serializer"]) -> None:
        self._definitions = {each["ref"]: each for each in schema.get("definitions", ())}
        self._purpose = purpose
        self.has_lazy_models = False
        """Whether a pydantic class has an iterable. Its own validator stays lazy; see `read_model_iterators`."""
        self.schema = self._copy(schema, annotation, ())

    def _copy(self, node: Any, hint: Any, kept: tuple[type, ...]) -> Any:
        """`hint` annotates the enclosing field. Instances of `kept` are left to the other members of a union."""
        if type(node) in (list, tuple):
            return type(node)(self._copy(each, hint, kept) for each in node)
        if type(node) is not dict:
            return node
        if not isinstance(kind := node.get("type"), str):  # a map of fields, or of a tagged union's members
            return {name: self._copy(each, _field_hint(hint, name), ()) for name, each in node.items()}
        if kind == "definition-ref" and (target := self._resolve(node))["type"] == "generator" and kept:
            return self._copy({key: each for key, each in target.items() if key != "ref"}, hint, kept)
        if kind == "union":
            kept = self._kept_by(node)
        if "cls" in node:
            with suppress(NameError, TypeError, AttributeError):  # pydantic can also resolve local names
                hint = get_type_hints(node["cls"])
        elif "name" in node:
            hint = _field_hint(hint, node["name"])
        copied = {
            key: each if key in _DATA_KEYS else self._copy(each, hint, kept if key in ("choices", "schema") else ())
            for key, each in node.items()
        }
        if kind == "generator":
            return self._as_list(copied, hint, kept)
        if kind == "union":  # without a label, errors would name a member by all the functions in its validator
            copied["choices"] = [
                (new, "iterable") if isinstance(old, dict) and old["type"] == "generator" else new
                for old, new in zip(node["choices"], copied["choices"], strict=True)
            ]
        if hasattr(node.get("cls"), "__pydantic_fields__") and self._has_iterable(node):
            self.has_lazy_models = True
            if self._purpose == "serializer":  # given the class itself, pydantic would reuse its lazy serializer
                copied["cls"] = _proxy_of(node["cls"])
        return copied

    def _as_list(self, node: dict[str, Any], hint: Any, kept: tuple[type, ...]) -> Any:
        item = node.get("items_schema", core_schema.any_schema())
        items = core_schema.list_schema(item, min_length=node.get("min_length"), max_length=node.get("max_length"))
        reads_iterators = self._purpose == "validator" and self._has_only_untyped_iterators(item)

        def read(value: Any) -> Any:
            if isinstance(value, kept) or not is_iterable(value):
                return value
            members = items_of(value)
            with suppress(RecursionError):  # the serializer reports a circular reference
                if reads_iterators:
                    return read_iterators(members)
                if self.has_lazy_models:
                    return read_model_iterators(members)
            return members

        if self._purpose == "serializer":
            as_list = core_schema.plain_serializer_function_ser_schema(read, return_schema=items)
            return {**node, "type": "list", "serialization": node.get("serialization", as_list)}
        container = UnionItems if self._resolve(item)["type"] in UNIONS else Items
        after = core_schema.no_info_after_validator_function
        return core_schema.json_or_python_schema(
            json_schema=after(generate if names_generator(hint) else container, items),
            python_schema=after(container, core_schema.no_info_before_validator_function(read, items)),
            ref=node.get("ref"),
        )

    def _kept_by(self, union: dict[str, Any]) -> tuple[type, ...]:
        """Strings, maps and models are iterable, but must not be taken apart if another member may hold them."""
        members = (self._resolve(each[0] if isinstance(each, tuple) else each) for each in union["choices"])
        kinds = {member["type"] for member in members} - _NOT_ITERABLE - {"generator"}
        if not kinds:
            return ()
        return (str, bytes) if kinds <= _STRINGS else (str, bytes, Mapping, BaseModel)

    def _resolve(self, node: Any) -> Any:
        return self._definitions.get(node.get("schema_ref"), node)

    def _has_only_untyped_iterators(self, item: Any) -> bool:
        """Whether an item may have iterators under `Any`, and has no class or function that may expect one unread."""
        nodes = [*schema_nodes(item, set(), self._definitions)]
        may_expect = any("function" in each or each.get("type") in ("generator", "dataclass") for each in nodes)
        return item["type"] == "any" or (not may_expect and any(each.get("type") == "any" for each in nodes))

    def _has_iterable(self, node: Any) -> bool:
        return any(each.get("type") == "generator" for each in schema_nodes(node, set(), self._definitions))


def _field_hint(hint: Any, name: Any) -> Any:
    return hint.get(name) if isinstance(hint, dict) else hint
