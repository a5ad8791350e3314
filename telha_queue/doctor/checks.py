"""The checks. Each reads a bounded number of jobs, and returns a result or raises the reason why it cannot run."""

from __future__ import annotations

import json
import math
import shlex
from collections.abc import Callable, Collection, Iterator, Sequence
from typing import Any, NamedTuple

from telha_queue._internal.last_snapshot import FILE_NAME as LAST_SNAPSHOT_NAME
from telha_queue.config import ENV_PREFIX, QueueConfig
from telha_queue.doctor.deaths import check_deaths
from telha_queue.doctor.hosts import NETWORK_TYPES, Host, TenantHost
from telha_queue.doctor.results import NOT_APPLICABLE, NOT_CHECKED, PASSED, WARNING, NotApplicable, Result, Unknown
from telha_queue.doctor.schedules import survey
from telha_queue.engines.rules.retention import may_purge_sooner
from telha_queue.errors import JobError, ServerUnreachable
from telha_queue.job import Exact, JobRecord, JobState, listed_at
from telha_queue.model.workflow_rows import place_of
from telha_queue.queue import Queue
from telha_queue.render.internal import without_internal
from telha_queue.render.scopes import label
from telha_queue.render.text import duration, plural, size
from telha_queue.render.workers import MAX_LEASED_JOBS, UnservedKind, unserved_kinds
from telha_queue.reports import Setting
from telha_queue.scope import Scope
from telha_queue.ticks import is_tick_key

MIN_FREE_BYTES = 256_000_000
MIN_FREE_FRACTION = 0.1
AMPLE_FREE_BYTES = 100_000_000_000
"""This much free space passes, even if it is under `MIN_FREE_FRACTION` of the disk."""
REAPER_MARGIN_SECS = 60
"""How late a reaper may be, in addition to two of its intervals."""
MAX_OVERDUE_SECS = 600
MAX_SNAPSHOT_AGE_SECS = 26 * 3600
"""A daily snapshot passes, even on the day when clocks go back."""
_SUGGESTED_RETENTION_DAYS = 30
_SAMPLED_JOBS = 100
_NAMED_KINDS = 5
_GROWTH_JOBS = 1000
"""The completed jobs from which growth is measured. With fewer, fixed overhead dominates the queue's size."""
_DAY_SECS = 86_400
_MAX_DAYS = 3650


class _Subject(NamedTuple):
    host: Host
    scopes: Sequence[Scope | None]
    """The scopes whose jobs may be read. None stands for all."""


def _storage(subject: _Subject) -> Result:
    if (failure := subject.host.failure()) is None:
        return Result(PASSED, "no storage failure is reported")
    remedy = "free space or repair the disk; the next write reopens the store, without a restart"
    return Result(WARNING, f"the queue rejects writes: {failure}", remedy)


def _disk_space(subject: _Subject) -> Result:
    disk = subject.host.disk()
    used, free, total = disk.size_bytes, disk.free_bytes, disk.total_bytes
    if free is None or total is None:
        raise Unknown(f"PostgreSQL does not report its free space; the queue uses {size(used)}")
    if not total:
        raise Unknown("the file system does not report its capacity")
    message = f"{size(free)} of {size(total)} is free; the queue uses {size(used)}"
    needed = max(MIN_FREE_BYTES, min(round(total * MIN_FREE_FRACTION), AMPLE_FREE_BYTES))
    if free >= needed:
        return Result(PASSED, message)
    remedy = f"free {size(needed - free)} more: enlarge the volume, delete old snapshots, or shorten purge_after_secs"
    return Result(WARNING, f"only {message}", remedy)


def _age_us(settings: dict[str, Setting], name: str) -> int:
    return round(float(settings[name].value) * 1_000_000)


def _retention(subject: _Subject) -> Result:
    settings = subject.host.settings()
    purge_us, completed_us = _age_us(settings, "purge_after_secs"), _age_us(settings, "purge_completed_after_secs")
    if completed_us:
        others = f"are purged after {duration(purge_us)}" if purge_us else "are kept forever"
        return Result(PASSED, f"completed jobs are purged after {duration(completed_us)}; dead jobs and ticks {others}")
    if purge_us:
        return Result(PASSED, f"finished jobs are purged after {duration(purge_us)}")
    try:
        outlook, capacity_days = _forecast(subject.host)
    except Unknown as error:
        outlook, capacity_days = f"the days until the disk fills cannot be estimated: {error}", math.inf
    days = max(
        int(min(_SUGGESTED_RETENTION_DAYS, capacity_days / 2)),  # compaction needs room too
        int(settings["archive_after_secs"].value // _DAY_SECS) + 1,
        math.ceil(settings["idempotency_secs"].value / _DAY_SECS),
    )
    message = f"finished jobs are kept forever; {outlook}"
    remedy = f"permanently delete jobs {plural(days, 'day')} after they finish"
    return Result(WARNING, message, remedy, f"telha config set purge_after_secs={days}d")


def _reaper(subject: _Subject) -> Result:
    evidence = next(_overdue_work(subject), None)
    try:
        has_reaper = subject.host.has_reaper()
    except Unknown:
        if evidence is None:
            raise
        has_reaper = False
    if has_reaper and evidence is None:
        return Result(PASSED, "no lease or retention is overdue")
    if has_reaper:
        remedy = (
            "after a start or a change of retention, let it catch up; otherwise look for 'reaper pass failed' in the "
            "log, and remove reaper=False from the workers"
        )
        return Result(WARNING, f"the reaper is behind or stopped: {evidence}", remedy)
    message = evidence or "no server, worker or program has the queue open, so nothing reclaims leases or purges jobs"
    return Result(WARNING, message, "keep a worker or a server running, or call queue.start_reaper()", "telha serve")


def _overdue_work(subject: _Subject) -> Iterator[str]:
    """Describe what a reaper should have done by now. Samples in key order: a listing by time may scan every job."""
    queue, settings = subject.host.queue, subject.host.settings()
    margin_us = round((2 * queue.config.reaper_interval_secs + REAPER_MARGIN_SECS) * 1_000_000)
    grace_us, archive_us, purge_us, completed_us = (
        _age_us(settings, name)
        for name in ("lease_grace_secs", "archive_after_secs", "purge_after_secs", "purge_completed_after_secs")
    )
    live_retention = ("archived", archive_us) if archive_us else ("purged", purge_us)
    now_us = queue.now_us()
    for scope in subject.scopes:
        leased = queue.list(scope, state=JobState.LEASED, limit=MAX_LEASED_JOBS)
        late_us = now_us - min((job.lease_deadline or now_us for job in leased), default=now_us)
        if late_us > grace_us + margin_us:
            yield f"a lease expired {duration(late_us)} ago and has not been reclaimed"
        for archived, (action, kept_us) in ((False, live_retention), (True, ("purged", purge_us))):
            if not (kept_us or completed_us):
                continue
            # A dead job may be kept for its dependents, and a child for its workflow, so they prove nothing.
            jobs = queue.list(scope, state=JobState.COMPLETED, archived=archived, limit=_SAMPLED_JOBS)
            sooner = [job for job in jobs if may_purge_sooner(job) and place_of(job) is None]
            for verb, age_us, covered in (action, kept_us, jobs), ("purged", completed_us, sooner):
                if age_us and (late_us := now_us - age_us - min(map(listed_at, covered), default=now_us)) > margin_us:
                    yield f"a completed job should have been {verb} {duration(late_us)} ago"


def _workers(subject: _Subject) -> Result:
    queue = without_internal(subject.host.queue)
    entries = [entry for scope in subject.scopes for entry in unserved_kinds(queue, scope)]
    if not entries:
        return Result(PASSED, "no kind is waiting without a worker")
    kinds = [
        f"{entry.kind}{'' if entry.scope is None else f' in scope {label(entry.scope)}'} ({entry.pending} pending)"
        for entry in entries[:_NAMED_KINDS]
    ]
    more = f" and {len(entries) - len(kinds)} more" if len(entries) > len(kinds) else ""
    message = f"no worker for {', '.join(kinds)}{more}"
    remedy = "start a worker on the module that defines these tasks, or cancel the jobs if the kind is misspelled"
    # The tick of a deleted periodic task looks the same as one whose worker is down, so only the operator can decide.
    if ticks := [job for entry in entries[:_NAMED_KINDS] for job in _pending_ticks(subject.host.queue, entry)]:
        periodic = ", ".join(dict.fromkeys(job.kind for job in ticks))
        remedy += f"; if you have deleted the periodic tasks among them ({periodic}), cancel their leftover ticks"
        return Result(WARNING, message, remedy, " ".join(["telha jobs cancel", *(str(job.job_id) for job in ticks)]))
    return Result(WARNING, message, remedy, "telha worker MODULE")


def _dead_jobs(subject: _Subject) -> Result:
    return check_deaths(without_internal(subject.host.queue), subject.scopes)


def _pending_ticks(queue: Queue, entry: UnservedKind) -> list[JobRecord]:
    limit = min(entry.pending, _SAMPLED_JOBS)  # asking for more than exist would scan the other kinds to the end
    jobs = queue.list(entry.scope, state=JobState.PENDING, kinds=Exact(entry.kind), limit=limit)
    return [job for job in jobs if is_tick_key(job.idempotency_key or "", job.headers)]


def _schedules(subject: _Subject) -> Result:
    surveys = [survey(subject.host.queue, scope) for scope in subject.scopes]
    problems, remedies = [], []
    if stopped := [name for each in surveys for name in each.stopped]:
        more = f" and {len(stopped) - _NAMED_KINDS} more" if len(stopped) > _NAMED_KINDS else ""
        problems.append(f"stopped: {', '.join(map(_schedule_label, stopped[:_NAMED_KINDS]))}{more}")
        remedies.append("resume or remove each stopped schedule")
    late = max(surveys, key=lambda each: each.overdue_us, default=None)
    if late and late.overdue_us > MAX_OVERDUE_SECS * 1_000_000:
        name = _schedule_label(late.overdue) if late.overdue else "a schedule"
        problems.append(f"overdue by {duration(late.overdue_us)}: {name}")
        remedies.append("start a worker that runs stored schedules, or fix the problem that the listing shows")
    if not problems:
        return Result(PASSED, "no stored schedule is stopped or overdue")
    return Result(WARNING, "; ".join(problems), "; ".join(remedies), "telha schedules list")


def _schedule_label(schedule: tuple[Scope, str]) -> str:
    return f"{schedule[1]!r} in scope {label(schedule[0])}"


def _backup(subject: _Subject) -> Result:
    age_secs = subject.host.disk().snapshot_age_secs
    if age_secs is None:
        raise NotApplicable("PostgreSQL is backed up with its own tools")
    if age_secs == math.inf:
        raise Unknown("no snapshot of this directory is recorded; take one regularly with telha snapshot")
    message = f"the last snapshot was taken {duration(round(age_secs * 1_000_000))} ago"
    if age_secs <= MAX_SNAPSHOT_AGE_SECS:
        return Result(PASSED, message)
    remedy = f"run telha snapshot at least daily; after another kind of backup, touch {LAST_SNAPSHOT_NAME} in the queue"
    return Result(WARNING, message, remedy)


def _settings(subject: _Subject) -> Result:
    settings = subject.host.settings()
    if adjusted := [each.warning for each in settings.values() if each.source == "adjusted"]:
        return Result(
            WARNING, "; ".join(adjusted), "replace the values that this marks as adjusted", "telha config show"
        )
    problems, values = [], {}
    for name, requested in subject.host.requests().items():
        value = settings[name].value
        if settings[name].source == "stored":
            # Every worker requests its defaults, which storing a value is meant to replace.
            if others := [each for each in requested if each not in (value, QueueConfig._field_defaults[name])]:
                problems.append(f"{name} is stored as {_text(value)}, but a process asks for {_listed(others)}")
                values[name] = value
        elif len(requested) > 1:
            problems.append(f"processes disagree on {name}: they ask for {_listed(requested)}")
            values[name] = value
    if not problems:
        return Result(PASSED, "no conflict between processes or with the stored settings")
    variables = ", ".join(ENV_PREFIX + name.upper() for name in values)
    remedy = f"remove {variables} or the QueueConfig argument from each process, restart it, then store one value"
    command = shlex.join(["telha", "config", "set", *(f"{name}={_text(value)}" for name, value in values.items())])
    return Result(WARNING, "; ".join(problems), remedy, command)


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _listed(values: Collection[Any]) -> str:
    return " and ".join(sorted(map(_text, values)))


def _open_server(subject: _Subject) -> Result:
    addresses = () if subject.host.has_tokens() else subject.host.addresses()
    if not (exposed := [address for address in addresses if not address.startswith("unix:")]):
        return Result(PASSED, "no TCP address is open to clients without a token")
    return Result(
        WARNING,
        f"there are no tokens, so anyone who can reach {' or '.join(exposed)} has full access",
        "create a token; from then on, every TCP client and the dashboard need one",
        "telha token create operator --all-scopes --may admin",
    )


def _migration(subject: _Subject) -> Result:
    version, latest, steps = subject.host.schema()
    if version < latest:
        message = f"the schema has version {version}, but this release has version {latest}"
    elif steps:
        message = f"the upgrade to version {version} has {plural(steps, 'unfinished step')}, such as an index build"
    else:
        return Result(PASSED, f"the schema is up to date, at version {version}")
    return Result(WARNING, message, "upgrade it as the schema's owner; processes keep running", "telha migrate")


def _file_system(subject: _Subject) -> Result:
    name = subject.host.file_system()
    if name in NETWORK_TYPES:
        message = f"the directory is on {name}, a network file system, where flock and fsync may not protect it"
        remedy = "stop the queue's processes and move the directory to a local disk; other machines can use a server"
        return Result(WARNING, message, remedy)
    if name.partition(".")[0] == "fuse":
        raise Unknown(f"the directory is on {name}, which may or may not be local")
    return Result(PASSED, f"the directory is on {name}")


def _rocksdb(subject: _Subject) -> Result:
    build = subject.host.build()
    message = f"the queue's owner uses the {build['rocksdb_mode']} RocksDB {build['rocksdb']}"
    if build["rocksdb_mode"] != "bundled":
        message += ", which is slower than the bundled one"
    elif not build["rocksdb_asserts"]:
        return Result(PASSED, message)
    if build["rocksdb_asserts"]:
        message += "; its assertions can abort the process on a disk error"
    remedy = "install a wheel or rebuild in a checkout, in an environment that is not in use; then restart from it"
    return Result(WARNING, message, remedy, "TELHA_ROCKSDB=bundled pip install --force-reinstall --no-deps .")


class Check(NamedTuple):
    """A check, and the heading of its warning."""

    title: str
    run: Callable[[_Subject], Result]


CHECKS = {
    "storage": Check("Storage failure", _storage),
    "disk_space": Check("Low disk space", _disk_space),
    "migration": Check("Pending migration", _migration),
    "reaper": Check("No reaper", _reaper),
    "workers": Check("Kinds without a worker", _workers),
    "dead_jobs": Check("Many dead jobs", _dead_jobs),
    "schedules": Check("Stopped or overdue schedules", _schedules),
    "backup": Check("Old backup", _backup),
    "open_server": Check("Open server", _open_server),
    "file_system": Check("Network file system", _file_system),
    "retention": Check("Retention is off", _retention),
    "settings": Check("Conflicting settings", _settings),
    "rocksdb": Check("Slower RocksDB", _rocksdb),
}
"""By name, most urgent first. The names appear in JSON, and never change."""


def diagnose(host: Host, scopes: Collection[Scope] | None = None, names: Collection[str] = CHECKS) -> list[Result]:
    """Run the checks. With `scopes`, the results reveal no path and nothing about other scopes.

    Raises ServerUnreachable, because each remaining check would wait as long again.
    """
    subject = _Subject(host, [None]) if scopes is None else _Subject(TenantHost(host), [*scopes])
    results = []
    for name in names:
        try:
            result = CHECKS[name].run(subject)
        except NotApplicable as reason:
            result = Result(NOT_APPLICABLE, str(reason))
        except Unknown as reason:
            result = Result(NOT_CHECKED, str(reason))
        except ServerUnreachable:
            raise
        except JobError as error:
            result = Result(NOT_CHECKED, str(error) if scopes is None else "the server could not read the queue")
        results.append(result._replace(check=name))
    return results


def _forecast(host: Host) -> tuple[str, float]:
    """Describe the growth, and return how many days of jobs the disk holds (infinity if unknown). Raises Unknown."""
    disk, queue = host.disk(), host.queue
    counts = queue.counts()
    recent = queue.list(state=JobState.COMPLETED, newest=True, limit=_GROWTH_JOBS)
    if len(recent) < _GROWTH_JOBS:
        raise Unknown(f"fewer than {_GROWTH_JOBS:,} jobs have completed")
    job_bytes = disk.size_bytes / max(sum(counts.values()) + queue.archived_estimate(), len(recent))
    secs = max((queue.now_us() - listed_at(recent[-1])) / 1_000_000, 1)
    daily_bytes = max(job_bytes * len(recent) / secs * _DAY_SECS, 1)
    growth = f"at the rate of the last {_GROWTH_JOBS:,} jobs, the queue grows by {size(round(daily_bytes))} a day"
    if disk.free_bytes is None:
        return f"{growth}; PostgreSQL does not report its free space, so the days left cannot be estimated", math.inf
    days = disk.free_bytes / daily_bytes
    when = "less than a day" if days < 1 else "over ten years" if days > _MAX_DAYS else plural(round(days), "day")
    # The capacity decides how soon jobs are deleted, so a burst must not shorten it.
    usual_bytes = min(daily_bytes, max(disk.size_bytes / max(_age_days(queue), 1), 1))
    return f"{growth} and fills the disk in {when}", (disk.size_bytes + disk.free_bytes) / usual_bytes


def _age_days(queue: Queue) -> float:
    """Return the age of the first completed jobs in key order, which are the oldest of their scope and priority."""
    jobs = [job for archived in (False, True) for job in queue.list(state=JobState.COMPLETED, archived=archived)]
    now_us = queue.now_us()
    return (now_us - min((job.created_at for job in jobs), default=now_us)) / 1_000_000 / _DAY_SECS
