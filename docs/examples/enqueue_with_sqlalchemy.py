"""Store an order and enqueue its receipt in one SQLAlchemy transaction. Set DATABASE_URL to run it."""

import os
from contextlib import suppress

from sqlalchemy import create_engine, make_url, text
from sqlalchemy.orm import Session

import telha_queue
from telha_queue import Scope

url = os.environ["DATABASE_URL"]
engine = create_engine(make_url(url).set(drivername="postgresql+psycopg"))
shop = Scope.named("shop")

with telha_queue.connect(url) as queue, Session(engine) as session:
    with session.begin():
        session.execute(text("CREATE TABLE IF NOT EXISTS orders (item text)"))

    with session.begin():
        session.execute(text("INSERT INTO orders VALUES (:item)"), {"item": "book"})
        queue.using(session).enqueue(shop, "send-receipt", b"book")

    with suppress(ValueError), session.begin():
        session.execute(text("INSERT INTO orders VALUES (:item)"), {"item": "lamp"})
        queue.using(session).enqueue(shop, "send-receipt", b"lamp")
        raise ValueError("payment declined")  # rolls back both the order and the job
