"""Importing a module together with what it imports, even under `-X lazy_imports=all` (Python 3.15)."""

from __future__ import annotations

import sys
from importlib import import_module
from types import ModuleType


def import_eagerly(name: str) -> ModuleType:
    """Import a module whose own imports must run now, because they declare tasks or reveal a missing extra.

    The mode is global, so imports in other threads are eager too until this returns.
    """
    if sys.version_info >= (3, 15) and sys.get_lazy_imports() == "all":
        sys.set_lazy_imports("normal")
        try:
            if loaded := sys.modules.get(name):  # its imports have already been deferred
                for attribute in list(vars(loaded)):
                    getattr(loaded, attribute, None)
            return import_module(name)
        finally:
            sys.set_lazy_imports("all")
    return import_module(name)
