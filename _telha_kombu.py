"""Registers `telha://` brokers with kombu, so that a Celery application needs no import.

kombu has no entry point for transports, but every Celery process loads those for serializers. This module is outside
the package so that an application on another broker never imports `telha_queue`.
"""

from kombu.transport import TRANSPORT_ALIASES

TRANSPORT_ALIASES["telha"] = "telha_queue.contrib.celery.transport:Transport"

NO_SERIALIZER = (None, None, "application/x-telha-unused")
"""The entry point's encoder, decoder and content type. Without a decoder, kombu reads no new type of message."""
