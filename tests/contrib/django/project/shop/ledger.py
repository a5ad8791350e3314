"""Tasks that use their job. They are not in a `tasks` module, so that they leave the project's kinds alone."""

from asgiref.sync import sync_to_async
from django.db import connection, transaction

from shop.models import Order
from shop.tasks import OutOfStock, task
from telha_queue import current_job


def _place(how):
    job = current_job()
    job.progress(0.5, "priced")
    options = {"raw": {"result": b"not JSON"}, "no value": {}}.get(how, {"value": {"placed": (1,)}})
    if how == "commit inside":
        transaction.set_autocommit(False)
        with job.completing(using=connection, **options):
            Order.objects.create(item=how)
            transaction.commit()
        return
    with transaction.atomic():
        with job.completing(using=connection, **options):
            Order.objects.create(item=how)
        if how == "raise inside":
            raise OutOfStock
        transaction.set_rollback(how == "roll back")
    if how == "raise after":
        raise OutOfStock


@task
def place(how):
    _place(how)


@task
async def place_async(how):
    assert current_job().attempt == 1
    await sync_to_async(_place)(how)


BASKET = []


@task
def basket():
    return BASKET
