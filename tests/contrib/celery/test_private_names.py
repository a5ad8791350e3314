"""A private name that Celery has dropped is reported at startup."""

from types import SimpleNamespace

from celery.backends.base import BaseKeyValueStoreBackend

from telha_queue.contrib.celery import backend, worker
from telha_queue.contrib.private_names import warn_of_missing


def test_backend_warns_once_and_only_of_a_missing_name(monkeypatch, caplog):
    warn_of_missing.cache_clear()
    monkeypatch.delattr(BaseKeyValueStoreBackend, "_set_with_state")
    for _ in range(2):
        backend._check_private_names.__wrapped__()
    assert [text.split()[0] for text in caplog.messages] == ["KeyValueStoreBackend._set_with_state"]


def test_changed_pool_is_reported(caplog):
    warn_of_missing.cache_clear()
    inner = SimpleNamespace(outbound_buffer=[], _cache={}, _pool=[])
    worker.keep_sent_tasks_on_flush(SimpleNamespace(flush=None, _pool=inner), None)
    assert [text.split()[0] for text in caplog.messages] == ["SimpleNamespace._pool._busy_workers"]
