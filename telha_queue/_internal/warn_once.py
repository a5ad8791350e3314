"""Warnings that are logged once per subject."""

from __future__ import annotations

import logging
from collections.abc import Hashable

# Subjects such as kinds can come from user input, so their number is bounded.
MAX_SUBJECTS = 1024


class WarnOnce:
    """Logs only the first warning about each subject. Its owner, such as a task or a worker, sets how long that holds.

    The warnings go to the log, because the `warnings` module can turn them into errors in a program that works. After
    `MAX_SUBJECTS` of them, nothing more is logged. It takes no lock, so it is safe in a log handler and after a fork.
    """

    def __init__(self, log: logging.Logger) -> None:
        self._log = log
        self._subjects: dict[Hashable, object] = {}

    def is_due(self, subject: Hashable) -> bool:
        """Return whether a warning about the subject would be logged, so that a caller can skip a costly check."""
        return subject not in self._subjects and len(self._subjects) < MAX_SUBJECTS

    def warn(self, subject: Hashable, message: str, *args: object) -> None:
        """Log the message, unless the subject has had its warning."""
        claim = object()  # of several threads, only one stores its claim
        if self.is_due(subject) and self._subjects.setdefault(subject, claim) is claim:
            self._log.warning(message, *args, stacklevel=2)
