"""HTTP server: the /v1 API, metrics and health checks. It also hosts the dashboard and the MCP endpoint."""
