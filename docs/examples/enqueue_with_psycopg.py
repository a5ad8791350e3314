"""Store an order and enqueue its receipt in one psycopg transaction. Set DATABASE_URL to run it."""

import os
from contextlib import suppress

import psycopg

import telha_queue
from telha_queue import Scope

url = os.environ["DATABASE_URL"]
shop = Scope.named("shop")

with telha_queue.connect(url) as queue, psycopg.connect(url, autocommit=True) as connection:
    connection.execute("CREATE TABLE IF NOT EXISTS orders (item text)")

    with connection.transaction():
        connection.execute("INSERT INTO orders VALUES (%s)", ["book"])
        queue.using(connection).enqueue(shop, "send-receipt", b"book")

    with suppress(ValueError), connection.transaction():
        connection.execute("INSERT INTO orders VALUES (%s)", ["lamp"])
        queue.using(connection).enqueue(shop, "send-receipt", b"lamp")
        raise ValueError("payment declined")  # rolls back both the order and the job
