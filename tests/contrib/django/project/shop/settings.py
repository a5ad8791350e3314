"""The test project. SHOP_SETTINGS holds its DATABASES and TASKS as JSON."""

import json
import os

import django

SECRET_KEY = "not secret"
ALLOWED_HOSTS = ["127.0.0.1"]
ROOT_URLCONF = "shop.urls"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
INSTALLED_APPS = ["shop", "telha_queue.contrib.django", *(["django_tasks"] if django.VERSION < (6,) else [])]
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"console": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["console"], "level": "INFO"},
}
globals().update(json.loads(os.environ.get("SHOP_SETTINGS", "{}")))
