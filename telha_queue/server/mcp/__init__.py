"""Model Context Protocol (MCP) tools, served over HTTP at /mcp and /mcp/full, and over stdio by `telha mcp`."""
