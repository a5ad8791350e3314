"""An `App` with default settings and an empty task. As a program, it forks the given number of workers."""

from __future__ import annotations

import multiprocessing
import os
import sys

from telha_queue import App


def work(path: str) -> None:
    pass


class Application:
    def __init__(self, url: str) -> None:
        self.app = App(url)
        self.task = self.app.task("work")(work)


if __name__ == "__main__":
    import telha_queue.engines.postgres.engine  # noqa: F401  # once, instead of in every worker

    app = Application(os.environ["BENCH_QUEUE"]).app
    for _ in range(int(sys.argv[1])):
        multiprocessing.get_context("fork").Process(target=lambda: app.worker().run()).start()
