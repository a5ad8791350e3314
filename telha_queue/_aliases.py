"""Documented import paths of modules that have moved. Importing this module registers them."""

import sys

from telha_queue import _arguments, queue, reports
from telha_queue.model import transitions

MOVED_MODULES = {"arguments": _arguments, "pause": reports, "reading": queue, "transitions": transitions}

for name, module in MOVED_MODULES.items():
    sys.modules[f"telha_queue.{name}"] = module
    setattr(sys.modules["telha_queue"], name, module)
