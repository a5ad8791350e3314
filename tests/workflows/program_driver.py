"""Passes a program between long-lived processes of `program_worker`, and checks how it ends."""

import json
import os
import re
import subprocess
import sys
from contextlib import contextmanager
from itertools import count

from tests.workflows import program_worker

MAX_TURNS = 1500


@contextmanager
def worker_process(code, directory, hash_seed):
    """Yield the `take_turn` of a process that imports the package from `code`."""
    environment = {**os.environ, "PYTHONPATH": str(code), "PYTHONHASHSEED": str(hash_seed)}
    command = [sys.executable, "-P", program_worker.__file__, directory]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment, text=True) as child:

        def take_turn(run):
            child.stdin.write(json.dumps(vars(run)) + "\n")
            child.stdin.flush()
            vars(run).update(json.loads(child.stdout.readline()))

        assert child.stdout.readline().strip() == str(code / "telha_queue" / "__init__.py")
        yield take_turn


def finish(run, *workers):
    """Change workers at each resumption until the program completes. Returns its result, effects and output."""
    turns, changes = count(), run.resumptions
    while not run.has_ended and next(turns) < MAX_TURNS:
        resumptions = run.resumptions
        workers[changes % len(workers)](run)
        changes += run.resumptions > resumptions  # a turn that outlasts a backoff resumes twice
    assert run.result is not None, f"{run.error or 'it never ends'}\n{run.source}"
    for view in run.views:
        assert view == run.result[: len(view)], f"a run saw {view}, but the last saw {run.result}\n{run.source}"
    result = [re.sub(r"[0-9a-f-]{36}", "ID", each) for each in run.result]
    return result, run.effects, sorted(run.child_effects), run.output
