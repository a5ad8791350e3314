"""Serves `telha_queue/wire/jobs.proto` over gRPC and over a local Unix socket."""

from importlib import import_module

import_module("telha_queue.wire")  # first, for its clear error if the extension is not built
