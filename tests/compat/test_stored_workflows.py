"""The workflows and the schedule that release 0.2.0 left in a directory continue."""

import shutil
from collections import Counter
from contextlib import closing

from telha_queue import App
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, CONFIG
from tests.compat.stored_workflows import RECORDING, declare


def test_stored_workflows_finish_and_the_schedule_ticks(tmp_path):
    directory, effects = shutil.copytree(RECORDING / "queue", tmp_path / "queue"), []
    with closing(App(directory, scope=ACME, config=CONFIG)) as app:
        workflows, _ = declare(app, effects)
        ids = {job.kind: job.job_id for job in app.queue.list(ACME)}
        billing, recovery, fan_out, payments = (each.handle(ids[each.task.kind]) for each in workflows)
        for number in (1, 2, 3):  # 0.2.0 has stored the first two keys
            payments.signal("paid", number, idempotency_key=f"payment {number}")
        run_due(app.queue, app.tasks, stored_schedules=True)
        assert billing.result(0) == {8: 8, 1: 1, 18: 18, 3: 3}
        assert recovery.result(0) == 2
        assert fan_out.result(0) == ["EARLY", "LATE"]
        assert payments.result(0) == [1, 2, 3]
        assert Counter(effects) == Counter([18, 3, "late", "tick"])
        assert not app.queue.fsck().findings
