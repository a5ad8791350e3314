"""Store an order and enqueue its receipt in one Django transaction. Set DATABASE_URL to run it."""

import os
from contextlib import suppress

import django
from django.conf import settings
from django.db import connection, transaction
from psycopg.conninfo import conninfo_to_dict

import telha_queue
from telha_queue import Scope

url = os.environ["DATABASE_URL"]
options = conninfo_to_dict(url)
settings.configure(  # a project has this in settings.py
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": options["dbname"], "OPTIONS": options}}
)
django.setup()
shop = Scope.named("shop")

with telha_queue.connect(url) as queue, connection.cursor() as cursor:
    cursor.execute("CREATE TABLE IF NOT EXISTS orders (item text)")

    with transaction.atomic():
        cursor.execute("INSERT INTO orders VALUES (%s)", ["book"])
        queue.using(connection).enqueue(shop, "send-receipt", b"book")

    with suppress(ValueError), transaction.atomic():
        cursor.execute("INSERT INTO orders VALUES (%s)", ["lamp"])
        queue.using(connection).enqueue(shop, "send-receipt", b"lamp")
        raise ValueError("payment declined")  # rolls back both the order and the job
