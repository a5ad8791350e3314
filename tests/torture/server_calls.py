from tests.torture.server.grpc_requests import raw_grpc_request as by_http2  # noqa: F401  # TEMPORARY
