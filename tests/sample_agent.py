"""The steps of an agent as stored JSON, for tests of the operators' views. Importing pydantic-ai takes seconds."""

from __future__ import annotations

import json

from telha_queue.model.workflow_rows import Rows
from telha_queue.workflows import Step
from telha_queue.workflows.steps import encode_step
from tests.sample_workflow import ACME, HOSTILE, put_rows

DISGUISE = f"{HOSTILE}\N{RIGHT-TO-LEFT OVERRIDE}"


def reply(text="", *calls, tokens=(100, 10), **fields):
    """Return a model's response. Each call is a tool's name and its arguments."""
    parts = [{"content": text, "part_kind": "text"}] if text else []
    parts += ({"tool_name": name, "args": args, "part_kind": "tool-call"} for name, args in calls)
    usage = {"input_tokens": tokens[0], "output_tokens": tokens[1], "cost": "0.125"}
    return {"parts": parts, "usage": usage, "model_name": "small-1", "kind": "response", **fields}


def request(*args, **fields):
    return "support: model request", reply(*args, **fields)


def returned(tool, result, **fields):
    return f"support: {tool}", {"result": result, "kind": "tool_return", **fields}


def rejected(tool, reason):
    return f"support: {tool}", {"message": reason, "kind": "model_retry"}


def store_agent(queue, *steps, error=None, retry_step=None, running=()):
    """Return a job with these steps, each a name, a value and optionally other fields. It is leased, or dead.

    running: The names of the steps that have been running for five seconds.
    """
    queue.enqueue(ACME, "answer")
    job = queue.lease_next(ACME, "answer", worker_id="w")
    rows, stored = Rows(queue, ACME, job.job_id), []
    for number, (name, value, *fields) in enumerate(steps, 1):
        step = Step(number, "step", name, number, number + 1, value=json.dumps(value).encode())
        stored.append((rows.step(number), encode_step(step._replace(**dict(*fields)))))
    if retry_step is not None:
        stored.append((rows.retry_step, json.dumps({"lease": job.lease_generation, "step": retry_step}).encode()))
    if running:
        oldest = [(name, queue.now_us() - 5_000_000) for name in running[:10]]
        fields = {"lease": job.lease_generation, "steps": oldest, "count": len(running)}
        stored.append((rows.running_steps, json.dumps(fields).encode()))
    put_rows(queue, stored)
    return job if error is None else queue.fail(job, error, retryable=False)


def conversation(queue):
    """Return a job that has died of its tool's second rejection, in step 6. Its error names another step."""
    first = reply("Let me look.", ("find_order", {"order": 7}), ("refund", '{"order": 8}'))
    first["telha"] = {"prompt_text": "Where is my order?"}
    last = {"rejected": [{"tool": "track", "reason": "Unknown tool"}]}
    return store_agent(
        queue,
        ("support: model request", {"prompt": "e43c7340223ebf65", "reply": first}),
        returned("find_order", {"status": "lost"}, telha={"usage": {"input_tokens": 1000, "output_tokens": 5}}),
        rejected("refund", "order 8 is not yours"),
        request("", ("track", {})),
        request("", ("refund", {"order": 9}), telha=last),
        rejected("refund", "order 9 is not yours"),
        error="ToolRetriesExceeded: retry from step 2 (--from-step 2)",
        retry_step=6,
    )


def hostile_agent(queue):
    """Return a dead job with `DISGUISE` in every text."""
    extras = {"prompt_text": DISGUISE, "rejected": [{"tool": DISGUISE, "reason": DISGUISE}]}
    calls = [(DISGUISE, {DISGUISE: DISGUISE}), ("w" * 999, DISGUISE * 999)] * 6
    return store_agent(
        queue,
        request(f"{DISGUISE}\n" * 999, *calls, model_name=DISGUISE, telha=extras, finish_reason="length"),
        returned("a", DISGUISE),
        returned("b", ["w" * 999]),
        rejected(DISGUISE, DISGUISE),
        error="no",
    )
