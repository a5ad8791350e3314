"""The module names under which the library's own classes are stored, as in the errors of steps and of Django's tasks.

A stored name never changes, so that every release can read what another has written. If you move a class that an
exception can be or hold, add its module here.
"""

_STORED_MODULES = {
    "telha_queue.tasks.codecs": "telha_queue.worker.codecs",
    "telha_queue.tasks.codecs.typed_format": "telha_queue.worker.codecs.typed_format",
    "telha_queue.tasks.deaths": "telha_queue.worker.deaths",
    "telha_queue.tasks.retry_classification": "telha_queue.worker.retry_classification",
    "telha_queue.schedules.record": "telha_queue.worker.scheduling.schedule_record",
}
_CURRENT_MODULES = {stored: current for current, stored in _STORED_MODULES.items()}


def stored_module(cls: type) -> str:
    """Return the name to store for the module of a class."""
    return _STORED_MODULES.get(cls.__module__, cls.__module__)


def current_module(stored: str) -> str:
    """Return the name under which a stored module can be imported."""
    return _CURRENT_MODULES.get(stored, stored)
