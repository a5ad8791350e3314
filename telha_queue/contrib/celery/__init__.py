"""A broker and a result backend for Celery.

    from celery import Celery

    app = Celery(broker="telha:///var/lib/app/jobs", backend="telha:///var/lib/app/jobs")

Entry points register the URLs. So does importing this package, for programs without package metadata.
See docs/guides/celery.md.
"""

from typing import Any

from telha_queue._internal.extras import install_command
from telha_queue.contrib.celery.location import close_queues
from telha_queue.errors import ConfigError

try:
    from celery import signals
    from celery.app.backends import BACKEND_ALIASES
    from kombu.transport import TRANSPORT_ALIASES

    import telha_queue.contrib.celery.scheduled  # noqa: F401  # extends remote control
except ImportError as error:
    raise ConfigError(f"Celery dependencies are missing ({error}): {install_command('celery')}") from error

__all__ = ["close_queues"]


def _enable_mingle(**_: object) -> None:
    """Let a starting worker learn the revoked tasks from the others. Celery has a fixed list of such transports."""
    from celery.worker.consumer.mingle import Mingle

    Mingle.compatible_transports = {*Mingle.compatible_transports, "telha"}


def _add_bootstep(sender: Any, **_: object) -> None:
    from telha_queue.contrib.celery.worker import Step

    sender.app.steps["consumer"].add(Step)


TRANSPORT_ALIASES["telha"] = "telha_queue.contrib.celery.transport:Transport"
BACKEND_ALIASES["telha"] = "telha_queue.contrib.celery.backend:Backend"
signals.worker_init.connect(_enable_mingle)
signals.worker_init.connect(_add_bootstep)
