"""Serves `telha_queue/wire/jobs.proto` over gRPC and over a local Unix socket."""

import telha_queue.wire  # noqa: F401  # imported first, for its clear error if the extension is not built
