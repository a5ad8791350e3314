"""Reports what the program has done with Django, without importing it."""

from __future__ import annotations

import sys


def is_set_up() -> bool:
    """Return True once `django.setup()` has finished in this process."""
    registry = getattr(sys.modules.get("django.apps"), "apps", None)  # also None while another thread imports it
    return registry is not None and registry.ready


def has_test_outbox() -> bool:
    """Return True while `django.core.mail.outbox` exists, as it does throughout a test run.

    The locmem email backend creates it outside tests too.
    """
    return hasattr(sys.modules.get("django.core.mail"), "outbox")
