"""The PostgreSQL engine. Requires the `postgres` extra.

The engine assumes one primary. If Citus distributed the tables by scope, leases over all scopes would lose their global
order, `find` would query every shard, the change feed would need a cursor per shard, and transactions across scopes
would commit in two phases. One scope could still not outgrow one node.
"""

from __future__ import annotations

from telha_queue._internal.extras import install_command
from telha_queue.errors import ConfigError

try:
    import psycopg  # noqa: F401
except ImportError as error:
    raise ConfigError(f"PostgreSQL dependencies are missing ({error}): {install_command('postgres')}") from error
