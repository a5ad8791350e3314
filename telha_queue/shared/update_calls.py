"""`Engine.update`, `update_many` and `transact` on the shared-mode socket, which has a method for each operation."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from telha_queue.engines.interface import (
    UNFENCED,
    DataWrite,
    Engine,
    FailureInfo,
    JobGroup,
    JobUpdate,
    LeaseToken,
    unfenced,
)
from telha_queue.model.transitions import COMMAND_FIELDS, Command, Operation

PARAMETERS = {
    **{
        operation.name.lower(): (*(("scope", "job_id") if operation in UNFENCED else ("token",)), *fields)
        for operation, fields in COMMAND_FIELDS.items()
    },
    "fail": ("token", "failure"),
    "extend_many": ("tokens", "ttl_us", "atomic"),
    "fail_many": ("tokens", "failures", "atomic"),
}
"""The parameters of each method, before `now_us`. Except in the last three, fields of `Command` follow the job."""

Call = tuple[str, tuple[Any, ...]]


def update_call(token: LeaseToken, command: Command, now_us: int) -> Call:
    """Return the method and the arguments for `Engine.update`."""
    name = command.operation.name.lower()
    if command.operation is Operation.FAIL:
        return name, (token, FailureInfo.of(command), now_us)
    job = (token.scope, token.job_id) if command.operation in UNFENCED else (token,)
    return name, (*job, *[getattr(command, field) for field in PARAMETERS[name][len(job) :]], now_us)


def update_many_call(tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int) -> Call:
    """Return the method and the arguments for `Engine.update_many`."""
    if commands[0].operation is Operation.FAIL:
        return "fail_many", (tokens, [*map(FailureInfo.of, commands)], atomic, now_us)
    return "extend_many", (tokens, commands[0].ttl_us, atomic, now_us)


def transact_call(
    changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
) -> Call:
    """Return the method and the arguments for `Engine.transact`. Plain tuples are encoded without Python code."""
    return "transact", ([*map(tuple, changes)], [*map(tuple, groups)], [*map(tuple, puts)], now_us)


def run_update(engine: Engine, name: str, *args: Any) -> object:
    """Run a call that `update_call` or `update_many_call` returned."""
    fields, now_us = dict(zip(PARAMETERS[name], args, strict=False)), args[-1]
    if name == "extend_many":
        commands = [Command(Operation.EXTEND, ttl_us=fields["ttl_us"])] * len(fields["tokens"])
        return engine.update_many(fields["tokens"], commands, fields["atomic"], now_us)
    if name == "fail_many":
        commands = [failure.command() for failure in fields["failures"]]
        return engine.update_many(fields["tokens"], commands, fields["atomic"], now_us)
    token = fields.pop("token") if "token" in fields else unfenced(fields.pop("scope"), fields.pop("job_id"))
    command = fields["failure"].command() if name == "fail" else Command(Operation[name.upper()], **fields)
    return engine.update(token, command, now_us)
