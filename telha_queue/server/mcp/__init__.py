"""Model Context Protocol (MCP) tools, served over HTTP at /mcp and over stdio by `telha mcp`."""
