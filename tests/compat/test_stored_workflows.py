"""The workflows and the schedule that earlier versions left in a directory continue."""

import shutil
from collections import Counter
from contextlib import closing

from telha_queue import App, Item, Reset
from telha_queue.testing import run_due
from tests.compat import stored_output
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


def test_stored_output_and_later_steps_continue(tmp_path):
    directory, effects = shutil.copytree(stored_output.RECORDING / "queue", tmp_path / "queue"), []
    with closing(App(directory, scope=ACME, config=CONFIG)) as app:
        chat = stored_output.declare(app, effects).handle(app.queue.list(ACME, kinds="chat")[0].job_id)
        run_due(app.queue, app.tasks)
        assert (chat.result(0), effects) == (["attempts", 2, 3], ["3", "0"])
        assert [*chat.output()] == [Item(1, "turn 0"), Item(2, "turn 1"), Item(5, "end")]
        assert next(chat.output(after=3)) == Reset(4, 2)
