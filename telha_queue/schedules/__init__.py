"""Stored schedules: recurring jobs that are kept in the queue, per scope, and can be changed while workers run.

    set_schedule(queue, acme, "nightly", report.spec("inbox"), cron="0 2 * * *", zone="Europe/Berlin")
    Worker(queue, tasks=[report], stored_schedules=True).run()

Every function takes a `Queue` or a server `Session`, which then decides the permissions.

A schedule creates jobs only in its own scope, never changes another job, and outlives the token that created it. A
worker also enqueues the kinds that only other workers handle, so it may have no tasks at all. A tick briefly takes one
slot, and bypasses middleware.

A schedule is one delayed job of kind `telha.schedule`, with the unique key `telha.schedule:NAME`. At a tick, one
transaction completes it and enqueues both the tick's job and the schedule's next job. A change replaces it in the same
way. Therefore:
- Once a change has returned, the old definition creates no further job, even if a worker was in the middle of a tick.
- Snapshots, `telha copy`, and export and import include schedules.
- Each schedule counts as a pending job, also under a `waiting` limit. A tick needs room for two jobs, and is tried
  again every five seconds while the backlog is full or storage fails. Pausing and removing need no room.
- If a worker dies during a tick, another repeats it after the lease has ended. Attempt and crash limits do not apply.
- A bulk cancel skips the job, but cancelling it by its id stops the schedule. A stopped schedule is no longer listed
  once its job is archived or purged. Pausing the scope delays its ticks.
- Replaced jobs are purged, except that of the latest tick. If the worker's token lacks `read:work_item` or
  `write:work_item`, each tick instead leaves one to retention.
"""

from telha_queue.schedules.changes import (
    add_schedule,
    edit_schedule,
    pause_schedule,
    remove_schedule,
    resume_schedule,
    run_schedule,
    set_schedule,
)
from telha_queue.schedules.listing import StoredSchedule, get_schedule, list_schedules
from telha_queue.schedules.record import Definition

__all__ = [
    "Definition",
    "StoredSchedule",
    "add_schedule",
    "edit_schedule",
    "get_schedule",
    "list_schedules",
    "pause_schedule",
    "remove_schedule",
    "resume_schedule",
    "run_schedule",
    "set_schedule",
]
