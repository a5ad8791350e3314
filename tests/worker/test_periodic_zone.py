"""The time zone of a periodic task applies only to a cron expression."""

from __future__ import annotations

from telha_queue.worker import periodic


def test_only_a_zone_with_an_interval_is_reported(caplog):
    periodic("0 0 * * *", zone="Europe/Berlin")
    periodic(every_secs=86_400)
    assert caplog.messages == []
    periodic(every_secs=86_400, zone="Europe/Berlin")
    [message] = caplog.messages
    assert "ignores the zone 'Europe/Berlin'" in message
