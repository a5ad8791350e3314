"""A worker refuses a Celery that has dropped a private name on which its guarantees depend."""

from types import SimpleNamespace

import pytest

from telha_queue.contrib.celery.worker import Worker
from telha_queue.errors import ConfigError

pytestmark = pytest.mark.quick


def test_changed_pool_is_refused():
    pool = SimpleNamespace(uses_semaphore=True, _pool=SimpleNamespace(_fileno_to_inq={}, _cache={}))
    with pytest.raises(ConfigError, match=r"_busy_workers.*use an earlier Celery"):
        Worker(SimpleNamespace(hub=object(), pool=pool), channel=None)
