"""The gRPC contract is backward compatible, and the compiled descriptor matches jobs.proto."""

from __future__ import annotations

from pathlib import Path

import pytest
from google.protobuf import descriptor_pb2
from grpc_tools import protoc

from telha_queue.wire import messages

pytestmark = pytest.mark.quick

WIRE = messages.FILE.parent
RELEASED = Path(__file__).with_name("released")
"""Each release's copy of telha_queue/wire/jobs.binpb. Add one when making a release, and never replace one."""


def load_descriptor(path: Path) -> descriptor_pb2.FileDescriptorProto:
    return descriptor_pb2.FileDescriptorSet.FromString(path.read_bytes()).file[0]


def contract_of(file: descriptor_pb2.FileDescriptorProto) -> dict[str, object]:
    """Map each field, enum value and RPC name to the properties that clients rely on."""
    contract: dict[str, object] = {}

    def add_fields(prefix: str, message: descriptor_pb2.DescriptorProto) -> None:
        for field in message.field:
            contract[f"{prefix}{message.name}.{field.name}"] = (
                *(field.number, field.type, field.type_name, field.label, field.proto3_optional),
                message.oneof_decl[field.oneof_index].name if field.HasField("oneof_index") else None,
            )
        for nested in message.nested_type:
            add_fields(f"{prefix}{message.name}.", nested)

    for message in file.message_type:
        add_fields("", message)
    for enum in file.enum_type:
        contract |= {f"{enum.name}.{value.name}": value.number for value in enum.value}
    for service in file.service:
        contract |= {
            f"{service.name}.{call.name}": (
                *(call.input_type, call.output_type, call.client_streaming, call.server_streaming),
                call.options.idempotency_level,
            )
            for call in service.method
        }
    return contract


def test_descriptor_matches_proto_file(tmp_path):
    output = tmp_path / "jobs.binpb"
    assert protoc.main(["protoc", f"-I{WIRE}", f"--descriptor_set_out={output}", "jobs.proto"]) == 0
    assert load_descriptor(output) == load_descriptor(messages.FILE), "the descriptor is out of date: run make proto"


@pytest.mark.parametrize("release", ["77ce2e4", "99142fb"])
def test_released_contract_is_unchanged(release):
    current = contract_of(load_descriptor(messages.FILE))
    released = contract_of(load_descriptor(RELEASED / f"{release}.binpb"))
    assert {name: current.get(name) for name in released} == released
    assert released
