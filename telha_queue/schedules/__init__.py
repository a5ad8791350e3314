"""Stored schedules: recurring jobs that are kept in the queue, per scope, and can be changed while workers run.

    set_schedule(queue, acme, "nightly", report.spec("inbox"), cron="0 2 * * *", zone="Europe/Berlin")
    Worker(queue, tasks=[report], stored_schedules=True).run()

Every function takes a `Queue` or a server `Session`, which then decides the permissions.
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
from telha_queue.worker.scheduling.schedule_record import Definition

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
