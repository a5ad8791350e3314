"""A task module that is not named `tasks`."""

from telha_queue.contrib.django.framework import base


@base.task
def yearly():
    return "report"
