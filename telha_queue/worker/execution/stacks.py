"""Finds where a running handler is, from another thread. Stacks list the outermost frame first."""

from __future__ import annotations

import asyncio
import faulthandler
import json
import os
import re
import signal
import sys
import threading
import time
import traceback
from contextlib import suppress
from itertools import dropwhile
from multiprocessing.connection import Connection, wait
from traceback import FrameSummary
from typing import Any

from telha_queue.tasks.outcome import MAX_FRAMES, RUNTIME_DIRS

if sys.platform != "win32":
    _STACK_SIGNAL = signal.SIGRTMAX - 2 if hasattr(signal, "SIGRTMAX") else signal.SIGUSR2  # QEMU reserves the last two
    """Makes `faulthandler` dump the stack of a task process, even while native code holds its GIL."""
_DUMP_SECS = 0.25


def thread_stack(thread_id: int) -> list[FrameSummary]:
    """Return a thread's stack, which is empty if it has ended."""
    frame = sys._current_frames().get(thread_id)
    return [] if frame is None else traceback.extract_stack(frame)


def task_stack(task: Any, thread_id: int) -> list[FrameSummary]:
    """Follow what an asyncio task awaits. `Task.get_stack` returns only the outermost coroutine."""
    frames: list[FrameSummary] = []
    while isinstance(task, asyncio.Task) and len(frames) < MAX_FRAMES:
        coroutine: Any = task.get_coro()
        if getattr(coroutine, "cr_running", False):
            return thread_stack(thread_id)
        while frame := getattr(coroutine, "cr_frame", None):
            frames += traceback.extract_stack(frame, 1)
            coroutine = coroutine.cr_await
        task = getattr(task, "_fut_waiter", None)
    return frames


def serve_stacks(dumps: Connection) -> None:
    """Make this process answer `process_stack` with the calling thread's stack. On Windows, that needs the GIL."""

    def answer(thread_id: int) -> None:
        with suppress(EOFError, OSError):
            while dumps.recv_bytes():
                stack = [(frame.filename, frame.lineno, frame.name) for frame in thread_stack(thread_id)]
                dumps.send_bytes(json.dumps(stack).encode())

    if sys.platform == "win32":
        threading.Thread(target=answer, args=(threading.get_ident(),), daemon=True, name="telha-stack").start()
    else:
        faulthandler.register(_STACK_SIGNAL, dumps.fileno(), all_threads=False)


def process_stack(pid: int, dumps: Connection) -> list[FrameSummary]:
    """Ask a task process for its stack, and wait briefly. Raises OSError if it has exited."""
    if sys.platform == "win32":
        dumps.send_bytes(b"?")
        with suppress(EOFError):
            if dumps.poll(_DUMP_SECS):
                return [FrameSummary(*frame) for frame in json.loads(dumps.recv_bytes())]
        return []
    os.kill(pid, _STACK_SIGNAL)
    dump, deadline = b"", time.monotonic() + _DUMP_SECS
    while b" in spawn_main\n" not in dump and wait([dumps], max(deadline - time.monotonic(), 0)):
        if not (part := os.read(dumps.fileno(), 65536)):
            break
        dump += part
    found = re.findall(r'File "(.*)", line (\d+) in (.*)', dump.decode(errors="replace"))
    return [FrameSummary(path, int(line), name) for path, line, name in reversed(found)]


def handler_frames(frames: list[FrameSummary]) -> list[FrameSummary]:
    """Return the part of a stack that starts at the handler."""
    invoker = os.path.join(os.path.dirname(__file__), "invoker.py")
    start = max((index for index, frame in enumerate(frames) if frame.filename == invoker), default=0)
    own = [*dropwhile(lambda frame: frame.filename.startswith(RUNTIME_DIRS), frames[start:])]
    return own[-MAX_FRAMES:]
