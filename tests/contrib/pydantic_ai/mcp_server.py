"""An MCP server on stdio. It appends a line to the file in its argument when it starts, and for each call."""

import sys
from pathlib import Path

from mcp.server.mcpserver import MCPServer
from mcp.server.mcpserver.exceptions import ToolError

server = MCPServer("shop")


def record(line):
    with Path(sys.argv[1]).open("a") as ledger:
        ledger.write(f"{line}\n")


@server.tool()
def act(how: str) -> str:
    record(how)
    if how == "retry":
        raise ToolError("try another way")
    return how.upper()


if __name__ == "__main__":
    record("start")
    server.run()
