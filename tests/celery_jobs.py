"""Jobs as the Celery transport stores them, for tests of the layers that do not import Celery."""

import json

from telha_queue import Scope
from telha_queue.render.internal import mark_internal

CELERY, CONTROL = Scope.named("celery"), Scope.named("celery.control")
TASK_ID = "1312e151-6a8c-4855-b952-b9e5df4b9655"
CALL = "shop.total([3, 4], tax=0.2)"
SECRET = "4111-1111"


def enqueue_task(queue, task_id=TASK_ID, body=SECRET, **headers):
    defaults = {"task": "shop.total", "id": task_id, "argsrepr": "([3, 4],)", "kwargsrepr": "{'tax': 0.2}"}
    message = {"body": body, "headers": defaults | headers, "properties": {}}
    return queue.enqueue(CELERY, "celery:shop.total", json.dumps(message).encode(), headers={"task_id": task_id})


def enqueue_events(queue):
    """Add a completed, a dead, a leased and a pending job to an internal scope."""
    mark_internal(queue, CONTROL)
    for _ in range(4):
        queue.enqueue(CONTROL, "celeryev.1:message", b"")
    completed, dead, _ = queue.lease_many(CONTROL, 3, worker_id="celeryev")
    queue.complete(completed)
    queue.fail(dead, "celeryev failed", retryable=False)
