"""Old import paths that programs and pickles may still use. Importing this module registers them."""

import sys

from telha_queue import job, queue, reports
from telha_queue._internal import clock
from telha_queue.engines import interface
from telha_queue.facade import arguments
from telha_queue.model import transitions

MOVED_MODULES = {
    "arguments": arguments,
    "changes": reports,
    "clock": clock,
    "dependencies": job,
    "engine": interface,
    "pause": reports,
    "reading": queue,
    "transitions": transitions,
    "unique": job,
    "upkeep": reports,
}

for name, module in MOVED_MODULES.items():
    sys.modules[f"telha_queue.{name}"] = module
    setattr(sys.modules["telha_queue"], name, module)
