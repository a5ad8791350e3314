"""Text and JSON rendering, and input parsing, shared by the CLI, the HTTP API, MCP and the dashboard.

Nothing here prints or reads a clock: callers pass the current time.
"""
