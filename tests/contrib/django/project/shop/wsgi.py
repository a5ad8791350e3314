"""Uses the queue on import, so that a preloading server forks with it open."""

from django.core.wsgi import get_wsgi_application

application = get_wsgi_application()

from shop import tasks  # noqa: E402

tasks.echo.enqueue("before the fork")
