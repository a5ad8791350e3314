"""Message classes and RPC descriptions for `jobs.proto`.

They are built at run time from the committed descriptor set, so the protobuf runtime need not match the protoc version.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

FILE = Path(__file__).with_name("jobs.binpb")
SERVICE = "telha.jobs.v1.Jobs"
METERED = "Metered"
"""The suffix of an RPC's second name, which clients of 0.7.0 use for costs, debouncing and timed pauses."""

POOL = descriptor_pool.DescriptorPool()
"""A private pool, because the application may have generated its own classes from the same file."""


def _load() -> Any:
    files = descriptor_pb2.FileDescriptorSet.FromString(FILE.read_bytes())
    for file in files.file:
        POOL.AddSerializedFile(file.SerializeToString())
    return POOL.FindServiceByName(SERVICE)


_service = _load()


def _class_of(name: str) -> Any:
    return message_factory.GetMessageClass(POOL.FindMessageTypeByName(f"{_service.file.package}.{name}"))


class Call(NamedTuple):
    """One RPC of the service."""

    name: str
    path: str
    encode_request: Callable[[Any], bytes]
    decode_request: Callable[[bytes], Any]
    encode_reply: Callable[[Any], bytes]
    decode_reply: Callable[[bytes], Any]
    reply_type: str
    is_idempotent: bool
    request_descriptor: Any


def _call(method: Any) -> Call:
    request = message_factory.GetMessageClass(method.input_type)
    reply = message_factory.GetMessageClass(method.output_type)
    return Call(
        method.name,
        f"/{SERVICE}/{method.name}",
        request.SerializeToString,
        request.FromString,
        reply.SerializeToString,
        reply.FromString,
        method.output_type.name,
        method.GetOptions().idempotency_level != descriptor_pb2.MethodOptions.IDEMPOTENCY_UNKNOWN,
        method.input_type,
    )


CALLS: dict[str, Call] = {method.name: _call(method) for method in _service.methods}


def __getattr__(name: str) -> Any:
    """Return a message class by its name in `jobs.proto`, for example `messages.Job`."""
    try:
        message_class = globals()[name] = _class_of(name)
    except KeyError:
        raise AttributeError(f"jobs.proto has no message {name}") from None
    return message_class
