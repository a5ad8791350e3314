"""Durable workflows: functions that resume after their last stored step. Declare them with `App.workflow`.

A workflow is one job. Its function runs from the top on every lease, and a step that is already stored returns its
value without running. To wait, it releases the job; a signal, its children or the clock make the job due again.

An app's workers run the control jobs, `telha.signal` and `telha.wake`, without middleware. A workflow with children
keeps one pending wake job until it ends, one for a deadline, and one that counts the children of a large gather. If a
wake job is cancelled, its workflow continues within a day.

Steps are deleted when the job is purged. A process caches 32 MiB of them, and at most 8 MiB of one workflow.
Within that total, it also caches up to 8 MiB of each workflow's decoded strings.
"""

from telha_queue.render.workflows import ChildCounts
from telha_queue.workflows.child_counts import count_children
from telha_queue.workflows.children import ChildFailed, TaskSpec, child_of, parent_id
from telha_queue.workflows.control import CONTROL_TASKS
from telha_queue.workflows.flow import AsyncFlow, Flow
from telha_queue.workflows.replay import InvalidStep, StepMismatch
from telha_queue.workflows.running import current_flow, run_workflow, run_workflow_async
from telha_queue.workflows.signals import send_signal
from telha_queue.workflows.steps import Step, read_steps, retry_from

__all__ = [
    "AsyncFlow",
    "CONTROL_TASKS",
    "ChildCounts",
    "ChildFailed",
    "Flow",
    "InvalidStep",
    "Step",
    "StepMismatch",
    "TaskSpec",
    "child_of",
    "count_children",
    "current_flow",
    "parent_id",
    "read_steps",
    "retry_from",
    "run_workflow",
    "run_workflow_async",
    "send_signal",
]
