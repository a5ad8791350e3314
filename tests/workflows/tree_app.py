"""A service in which an upload gathers documents, and each document gathers pages. As a script, it is a worker.

The environment names its directory, and whether it is the deploy that fails every hundredth page.
"""

import os
from pathlib import Path

from telha_queue import App, Flow, QueueConfig
from telha_queue.worker import Permanent


def declare(folder: Path, is_broken: bool = False):
    """Return the app and its upload. Each run of a page appends its number to the file `runs`."""
    app = App(folder / "jobs", config=QueueConfig(durability="os", backoff_base_secs=0, max_attempts=100))

    @app.task("page")
    def page(number: int) -> int:
        if is_broken and number % 100 == 1:
            raise Permanent("bad deploy")
        with (folder / "runs").open("a") as runs:
            runs.write(f"{number}\n")
        return number

    @app.workflow("document")
    def document(flow: Flow, first: int, pages: int) -> int:
        return sum(flow.gather("pages", [page.spec(first + each) for each in range(pages)]))

    @app.workflow("upload")
    def upload(flow: Flow, documents: int, pages: int) -> int:
        return sum(flow.gather("documents", [document.spec(each * pages, pages) for each in range(documents)]))

    return app, upload


if __name__ == "__main__":
    app, _ = declare(Path(os.environ["TREE_FOLDER"]), is_broken=os.environ["TREE_IS_BROKEN"] == "True")
    app.worker(lease_ttl_secs=2).run()
