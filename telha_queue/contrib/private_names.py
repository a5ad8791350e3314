"""Checks at startup for the private names of a framework whose loss would otherwise go unnoticed."""

from __future__ import annotations

import logging
from functools import cache
from operator import attrgetter


def expect_names(owner: object, *names: str, otherwise: str) -> None:
    """Warn of each dotted name that a module, class or instance lacks. `otherwise` states the consequence."""
    for name in names:
        try:
            attrgetter(name)(owner)
        except AttributeError:
            warn_of_missing(f"{getattr(owner, '__name__', type(owner).__name__)}.{name}", otherwise)


@cache
def warn_of_missing(name: str, consequence: str) -> None:
    """Warn once. It is not an error, because the rest of the integration still works."""
    logging.getLogger("telha_queue.contrib").warning(
        "%s is missing, so %s; upgrade telha-queue, or use an earlier version of the framework", name, consequence
    )
