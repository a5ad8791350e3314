"""The app under a second name, for the worker that loads the model: systemd names each worker after its module."""

from pdf_search import jobs

__all__ = ["jobs"]
