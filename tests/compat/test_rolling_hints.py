"""The previous release as the owner, the writer or the reader beside this one."""

import subprocess
import sys
from contextlib import ExitStack

import pytest

from tests.compat.released_code import ROOT, build_release
from tests.compat.test_rolling_upgrade import environment
from tests.owners import end_owners
from tests.polling import TIMEOUT_SECS

pytestmark = pytest.mark.timeout(600)

PROGRAM = """
import sys, time
from telha_queue import App, Flow, current_job
app = App(sys.argv[1])
def say(word: str) -> None:
    current_job().emit(word)
@app.workflow("talk", output=str, linger_secs=60)
def talk(flow: Flow) -> None:
    while (word := flow.wait("message", str)) != "end":
        flow.step("say", say, word)
"""
HOLD = "app.queue.counts(); print(flush=True); sys.stdin.read()"
WORK = f"with app.worker(): {HOLD}"
READ = """
import threading
run = talk.enqueue()
events = run.output(timeout_secs=60)
for word in "abc":
    threading.Timer(0.5, run.signal, ("message", word)).start()  # after a silence
    print(next(events).value)
run.signal("message", "end")
print([*events], run.record().lease_generation)
"""


@pytest.mark.parametrize(
    ("engine", "old_role"),
    [*(("directory", role) for role in ("owner", "writer", "reader")), ("postgres", "writer"), ("postgres", "reader")],
)
def test_conversation_beside_the_previous_release(request, tmp_path, engine, old_role):
    def start(role, program):
        env = environment(old if role == old_role else ROOT)
        command = [sys.executable, "-c", PROGRAM + program, location]
        pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
        child = stack.enter_context(subprocess.Popen(command, env=env, text=True, **pipes))
        stack.callback(child.kill)
        return child

    old = build_release()
    location = tmp_path / "jobs" if engine == "directory" else request.getfixturevalue("postgres_url")
    with ExitStack() as stack:
        stack.callback(end_owners, tmp_path)
        others = []
        for role, program in ("owner", HOLD), ("writer", WORK), ("writer", WORK):  # the first one starts the owner
            others.append(start(role, program))
            assert others[-1].stdout.readline() == "\n"
        assert start("reader", READ).communicate(timeout=3 * TIMEOUT_SECS) == ("a\nb\nc\n[] 1\n", "")
        assert [child.communicate(timeout=TIMEOUT_SECS)[1] for child in others] == [""] * len(others)
