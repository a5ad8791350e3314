"""A worker for tests to kill or suspend: `doomed_worker.py LOCATION`. Each handler prints a process id."""

import ctypes
import os
import sys
import threading

from telha_queue import App
from telha_queue.worker import Worker, task

LIFETIME_SECS = 60


@task("fork")
def fork(job):
    if not os.fork():
        os.write(1, b"%d\n" % os.getpid())
        threading.Event().wait(LIFETIME_SECS)
        os._exit(0)
    ctypes.PyDLL(None).sleep(LIFETIME_SECS)  # sleep: keeps the GIL until it is killed


@task("outlive", process=True)
def outlive(job):
    os.setpgid(0, os.getpgid(os.getppid()))  # its own group is killed with the worker
    if sys.platform == "linux":
        ctypes.CDLL(None).prctl(1, 0)  # no signal at the parent's death
    sys.setswitchinterval(LIFETIME_SECS)  # its other threads would end the process
    libc, line = ctypes.PyDLL(None), b"%d\n" % os.getpid()
    for fd in range(3, 256):
        libc.close(fd)
    libc.write(1, line, len(line))
    libc.sleep(LIFETIME_SECS)  # sleep: lives until it is killed


@task("spin", process=True, on_cancel="interrupt")
def spin(job):
    if job.payload:
        job.checkpoint(b"%d" % os.getpid(), durable=False)
    threading.Event().wait(LIFETIME_SECS)


if __name__ == "__main__":
    Worker(App(sys.argv[1]).queue, tasks=[fork, outlive]).run()
