"""Writes the rows of a job's output directly, including rows that no worker would write."""

from telha_queue.data import STEPS_FAMILY
from telha_queue.output import RESET, OutputKeys


def store_output(queue, job, position, *items, reset_to=None, deleted=()):
    """Store items, of which the last has this position, or a reset."""
    keys = OutputKeys(job.scope, job.job_id)
    with queue.transaction() as tx:
        tx.put(STEPS_FAMILY, keys.row(position), b"\n".join(items) if items else RESET + reset_to.to_bytes(8))
        tx.put(STEPS_FAMILY, keys.head, position.to_bytes(8) + bytes(8))
        for each in deleted:
            tx.delete(STEPS_FAMILY, keys.row(each))
