"""Celery on telha-queue, and the native worker, compared with Celery on Redis."""
