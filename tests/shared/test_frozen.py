"""A frozen program's executable serves as the queue's owner. A script stands in for it, since freezing is slow."""

import sys
from pathlib import Path

from telha_queue import Queue, Scope
from telha_queue.shared import pyinstaller, spawn


def test_owner_starts_through_the_runtime_hook(shared_path, tmp_path, monkeypatch):
    hook = Path(*pyinstaller.hook_dirs(), "rthooks", "pyi_rth_telha_queue.py").read_text()
    (program := tmp_path / "shop").write_text(f"#!{sys.executable}\n{hook}")
    program.chmod(0o755)
    monkeypatch.setattr(sys, "executable", str(program))
    monkeypatch.setattr(spawn, "BOOTSTRAP", "missing")
    monkeypatch.setattr(sys, "_telha_bootstrap_flag", None, raising=False)
    exec(hook, {})
    with Queue.open(shared_path, shared=True) as queue:
        assert queue.enqueue(Scope.SYSTEM, "greet").kind == "greet"
