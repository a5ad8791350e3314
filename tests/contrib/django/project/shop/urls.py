import os

from django.http import JsonResponse
from django.urls import path

from shop import tasks


def echo(request):
    return JsonResponse({"pid": os.getpid(), "id": tasks.echo.enqueue("from a request").id})


urlpatterns = [path("echo", echo)]
