"""Record a PostgreSQL queue that uses every stored feature: `python -m tests.compat.stored_postgres`.

This writes `stored/postgres_N` for the current schema version. Never regenerate the recording of a released version:
it is the evidence of what that release wrote. Use the oldest supported PostgreSQL, whose dumps all later ones accept.

If the version's migration changes only functions, the recording has only those, and shares the previous one's rows.

`postgres_2/queue.sql` has no worker. `workers.sql` beside it holds the row that release 99142fb writes for `WORKER`.
"""

import re
import subprocess

from telha_queue import Exact, connect
from telha_queue.engines.postgres.migration_script import migrations
from telha_queue.engines.postgres.recovery import fence_lost_writes
from telha_queue.postgres import latest_version, migrate
from telha_queue.reports import WorkerSchedule
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import START_US, ManualClock
from tests.compat import stored_queue
from tests.compat.stored_budgets import add_budgets
from tests.compat.stored_limits import add_limits
from tests.compat.stored_queue import ACME, CONFIG, STORED, start
from tests.postgres.programs import bin_directory
from tests.postgres.servers import Server

PLACEHOLDER = "stored_queue"
FUNCTIONS = "functions.sql"
WORKER = {
    "scope": ACME,
    "kinds": (Exact("relatório"), "sync:"),
    "worker_id": "worker",
    "started_at": START_US,
    "concurrency": 4,
    "running": 1,
    "schedules": (WorkerSchedule("relatório", ACME, "0 3 * * * UTC", (START_US,)),),
}


def dump(server, schema, *options):
    """Return a schema as SQL, renamed to PLACEHOLDER and without pg_dump's comments and psql commands."""
    command = [bin_directory() / "pg_dump", "--no-owner", "--inserts", f"--schema={schema}", *options, server.dsn]
    text = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
    return re.sub(r"(?m)^(--.*|\\.*|)\n", "", text).replace(schema, PLACEHOLDER)


def dump_without_secret(server):
    server.execute(f"UPDATE {PLACEHOLDER}.access_tokens SET csrf_secret = %s", [bytes(32)])
    return dump(server, PLACEHOLDER)


def load(server, schema, text):
    server.execute(text.replace(PLACEHOLDER, schema))


def rows_of(text):
    """Return the part of a dump that fills the tables and sets the sequences."""
    return re.search(r"(?ms)^INSERT INTO .*^SELECT pg_catalog\.setval.*?\n", text)[0]


def layers(recording):
    """Return the folders whose files make up a recording, starting with the one that has its rows."""
    if not (recording / FUNCTIONS).exists():
        return [recording]
    return [*layers(STORED / f"postgres_{int(recording.name.removeprefix('postgres_')) - 1}"), recording]


def read_dump(recording):
    """Return a recording's SQL. One named `postgres_N_SUBJECT` may have only rows, for the tables of `postgres_N`."""
    if not (recording / "rows.sql").exists():
        first, *later = layers(recording)
        return (first / "queue.sql").read_text() + "".join((folder / FUNCTIONS).read_text() for folder in later)
    text = read_dump(recording.with_name(recording.name.rpartition("_")[0]))
    return text.replace(rows_of(text), (recording / "rows.sql").read_text())


def record(server, target):
    clock = ManualClock(START_US)
    with connect(server.url(schema=PLACEHOLDER), config=CONFIG, clock=clock) as queue:
        stored_queue.add_finished_jobs(queue, clock)
        stored_queue.add_pending_jobs(queue)
        start(queue, "restored")
        fence_lost_writes(queue._engine, clock())
        stored_queue.add_leased_job(queue, clock)
        add_limits(queue)
        add_budgets(queue)
        queue.keep_changes()
        queue.fail(start(queue, "in backoff"), "connection reset")
        start(queue, "just leased")  # its lease is stored beside the record until the next write
        queue.announce_worker(**WORKER)
        Tokens(queue).create("reader", [ACME], [Permission.READ])  # only a hash is stored
        target.mkdir(exist_ok=True)
        (target / "queue.sql").write_text(dump_without_secret(server))
        stored_queue.save_contents(queue, target)


def record_functions(server, target):
    """Record the functions that differ from those of the previous version."""
    migrate(server.url(schema=PLACEHOLDER))
    previous = read_dump(STORED / f"postgres_{latest_version() - 1}").replace("CREATE OR REPLACE ", "CREATE ")
    functions = re.findall(r"(?ms)^CREATE (FUNCTION .*?)(?=^CREATE |^SET )", dump(server, PLACEHOLDER))
    target.mkdir(exist_ok=True)
    (target / FUNCTIONS).write_text("".join(f"CREATE OR REPLACE {each}" for each in functions if each not in previous))


if __name__ == "__main__":
    has_statements = re.search(r"(?m)^(?!--|$)", migrations()[-1].text())
    with Server() as temporary_server:
        (record if has_statements else record_functions)(temporary_server, STORED / f"postgres_{latest_version()}")
