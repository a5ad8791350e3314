"""gRPC's health service reports readiness as /readyz does."""

from __future__ import annotations

import grpc
import pytest
from grpc_health.v1.health_pb2 import HealthCheckRequest, HealthCheckResponse
from grpc_health.v1.health_pb2_grpc import HealthStub

from telha_queue import Queue
from telha_queue.server.grpc import listener
from telha_queue.wire.messages import SERVICE
from tests.polling import TIMEOUT_SECS
from tests.server.conftest import Serve

pytestmark = pytest.mark.quick


def test_service_is_not_ready_while_writes_fail(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(listener, "_HEALTH_POLL_SECS", 0.01)
    with grpc.insecure_channel(serve(http=None).listeners[0].address) as channel:
        health = HealthStub(channel)
        watch = health.Watch(HealthCheckRequest(service=SERVICE), timeout=TIMEOUT_SECS)
        assert next(watch).status == HealthCheckResponse.SERVING
        with monkeypatch.context() as patch:
            patch.setattr(Queue, "failure", "no space left on device")
            assert next(watch).status == HealthCheckResponse.NOT_SERVING
            assert health.Check(HealthCheckRequest(service="")).status == HealthCheckResponse.SERVING
        assert next(watch).status == HealthCheckResponse.SERVING
