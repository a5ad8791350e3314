"""Celery on telha-queue, compared with Celery on Redis."""
