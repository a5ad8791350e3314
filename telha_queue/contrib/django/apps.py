"""The application configuration."""

from django.apps import AppConfig


class TelhaQueueConfig(AppConfig):
    """Provides the `telha_worker` command. It has no models."""

    name = "telha_queue.contrib.django"
    label = "telha_queue"  # the default would be "django"
    verbose_name = "telha-queue"
