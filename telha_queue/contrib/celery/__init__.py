"""A broker and a result backend for Celery.

    from celery import Celery

    app = Celery(broker="telha:///var/lib/app/jobs", backend="telha:///var/lib/app/jobs")

Entry points register the URLs. A program that uses kombu without Celery, or has no package metadata, must import this
package first, or it gets "No such transport: telha". A program that forks for each batch of messages should read
`app.backend` or `app.connection().transport` in the parent, which imports the queue's code without connecting.

The rules below supplement the guide, docs/guides/celery.md.

Every process needs the same TELHA_JOBS_* variables for the queue's settings that cannot be stored, such as
`durability`. An application that sets the option `scope` must be passed to Flower with -A. Airflow takes the options in
its section [celery_broker_transport_options].

Job states:
- Rescheduling a job replaces its task's ETA. A revoked task's job stays pending until it is due.
- A prefetched task's job has the note "prefetched". Within half a second of its start, the note is "running" and
  `progress_text` is "started". `telha workers` lists each worker by its `-n` name, with its pool's size and tasks.
- A completed job's result has the `state` SUCCESS, RETRY, REPLACED, IGNORED or REVOKED. A success has up to 256
  characters of the value's repr in `result`, except under `ignore_result`. REVOKED has a `reason`, and includes
  terminated and expired tasks; an expired task is still delivered, so that the worker can mark it.
- A job is dead if its task raised an exception or `Reject`, exceeded a time limit, lost its process, is not registered
  or was interrupted.
- An operator's retry overrides `expires` and earlier revocations. The result is PENDING once a worker has received the
  task. On success its chain or chord continues, and on failure its error callbacks run again.
- Acknowledging a message completes its job for a plain kombu consumer, and for a task whose custom `Strategy` does not
  send `task_received`.
- Given a task id, `telha jobs show` and `result` use the task's latest job. So do `retry`, `reschedule`, `cancel`,
  `archive` and `purge`, if Celery generated the id. Task ids have no index, so old ones take longer to find. The HTTP
  API gives the id and the call in `celery_task`.

Redelivery:
- A repeated delivery sets `delivery_info["redelivered"]`.
- A message that loses a second worker is delayed by a random time of up to `lease_ttl_secs`. This separates a task that
  kills workers from those prefetched with it.
- If no worker is running, the reaper returns messages after the queue's backoff, which `backoff_cap_secs` bounds.
- Without `acks_late`, a task's start is recorded first, so that only an operator's retry runs it again. It is reaped
  only after ten times `lease_ttl_secs`. The next worker marks it dead.
- A prefork worker records the start when a process is ready for the task, just before it sends the task there. It
  foresees `worker_max_memory_per_child` from the process's peak memory in /proc. Without /proc, or if the process takes
  over five seconds to exit, a kill during its replacement can make one waiting task dead.

Outages and full disks:
- A task whose start cannot be recorded does not begin, and returns to the queue.
- A worker and its tasks wait for the queue whenever they use the result backend or publish a task. The wait counts
  toward the task's time limits. Events and control messages do not wait.
- `result_backend_always_retry = False` or a `result_backend_max_retries` turns the wait off for results, and
  `task_publish_retry = False` for messages. A result that is then not stored stays PENDING, and its job is dead.
- A lease stays valid past its deadline until the reaper or a worker ends it. After that, a success still completes a
  job that is waiting to be delivered again. Otherwise a task with `acks_late` runs again, and the job of any other is
  dead as interrupted. Its result, chain and chord are unaffected by that.
- A pool process that was spawned instead of forked cannot learn of a shutdown, so it waits for at most an hour.

Limits and priorities:
- The message header `telha_cost` sets a job's cost under a `cost_rate` limit. `self.retry()` keeps it and
  `telha_group`.
- Under an `ordered` limit, `self.retry()` puts the task behind the others of its group. To keep the order, retry in a
  loop inside the task.
- An urgent task cannot overtake those that a worker has prefetched. `worker_prefetch_multiplier = 1` reduces them.
- `running`, `rate` and `cost_rate` count leases, so a worker stops prefetching within five seconds once such a limit
  matches one of its queues. A task that Celery's own `rate_limit` delays is already leased. A killed worker's tasks
  keep their slots until their leases end.
- Under `waiting`, `delay()` raises BacklogFull, possibly partway through a group. Messages from a worker or a running
  task, such as retries and callbacks, instead wait outside the backlog, where no list or count shows them.
- By default, a message holds about 900 kB of text or 780 kB of incompressible bytes. A larger one raises
  PayloadTooLarge in `delay()`, and a larger result fails its task, normally with `EncodeError`.

Results:
- Without `patience_secs`, a `retry_policy` in `result_backend_transport_options` sets how long the backend retries an
  unreachable queue, up to a day.
- Give `self.retry()` a `countdown` of a few seconds. Celery publishes the retry before it stores the state RETRY, which
  overwrites the result of an attempt that has finished in between. The same happens on Redis.
- `result_expires=None` keeps results. With Celery 5.7, `result_failure_expires` sets another lifetime for failures.
  Storing results also deletes expired ones, so beat is not needed for that.
- With the "rpc://" backend, each reply is a job. One that is unread after `result_expires` is dead until it is purged,
  so set `ignore_result` on tasks whose results are never fetched.
- `get()` polls at a tenth of the time that it has waited, between 1 and 100 ms, so `on_message` can miss a brief state.
- As on Redis, `then()` calls back in the background under gevent or eventlet, and otherwise while the same thread waits
  for any result.

Chords:
- The results of all header tasks together must fit in one message. With the backend's option
  `result_chord_ordered=False`, the body receives them in the order in which the tasks finished.
- After a header task fails, the body's error callbacks run once, and the chord's `get()` may raise that task's own
  exception. A chord whose body is a group cannot be resumed, because Celery revokes that group's tasks.
- A redelivered header task is counted once, and header tasks may set `ignore_result`.
- A header that is a generator is published as it is produced, and each group that it yields gives the body one list of
  results, in order. Celery flattens the groups in a list, and `chord(header, body) | task` turns a generator into a
  list. To keep the nesting, write `chord(header, body | task)`.
- On Celery 5.7, `chord([x, a | group(b, chord([c], d))], body)` never starts `body`, even on Redis, because Celery
  gives `d` the wrong group id.
- An unfinished or failed chord is kept for 30 days, regardless of `result_expires`. `result_chord_expires` can only
  extend that time, and 0 means forever.
- The body can start twice if the process that publishes it is killed or stalls for 30 seconds at that moment, and its
  task is redelivered.

Remote control:
- `inspect scheduled` and `query_task` examine the first 10,000 pending tasks of each queue, and report about 800.
- Each event costs one write for each process that listens to events.
- Control messages and events wait for a busy consumer. After 30 seconds without a heartbeat, or 10 minutes for a
  `Broadcast` queue, it receives no more, and other workers delete the rest. A worker also misses heartbeats while a
  task holds the GIL or does not yield in a green pool.
- A worker checks for a stored revocation when it receives a task and again before starting it, regardless of
  `destination`. A revocation lasts 30 days, counted from the task's ETA if that is more than a week away.
- Only Celery's broadcast, which workers remember for three hours, stops a task that starts within 10 ms of its
  revocation, or that is published afterwards with no ETA and from outside any task.
"""

from typing import Any

from telha_queue._internal.extras import install_command
from telha_queue.contrib.celery.location import close_queues
from telha_queue.errors import ConfigError

try:
    from celery import signals
    from celery.app.backends import BACKEND_ALIASES
    from kombu.transport import TRANSPORT_ALIASES

    import telha_queue.contrib.celery.scheduled  # noqa: F401  # extends remote control
    from telha_queue.contrib.celery.outages import ShutdownStep, begin_shutdown
    from telha_queue.contrib.celery.overflow import in_worker
except ImportError as error:
    raise ConfigError(f"Celery dependencies are missing ({error}): {install_command('celery')}") from error

__all__ = ["close_queues"]


def _enable_mingle(**_: object) -> None:
    """Let a starting worker learn the revoked tasks from the others. Celery has a fixed list of such transports."""
    from celery.worker.consumer.mingle import Mingle

    Mingle.compatible_transports = {*Mingle.compatible_transports, "telha"}


def _add_bootstep(sender: Any, **_: object) -> None:
    from telha_queue.contrib.celery.worker import Step

    sender.app.steps["consumer"].add(Step)
    sender.app.steps["worker"].add(ShutdownStep)


def _enter_worker(**_: object) -> None:
    """With any broker, the consuming thread stores the failure of a task that has lost its process."""
    in_worker.set(True)


TRANSPORT_ALIASES["telha"] = "telha_queue.contrib.celery.transport:Transport"
BACKEND_ALIASES["telha"] = "telha_queue.contrib.celery.backend:Backend"
signals.worker_init.connect(_enable_mingle)
signals.worker_init.connect(_add_bootstep)
signals.worker_ready.connect(_enter_worker)
signals.worker_shutting_down.connect(begin_shutdown)
