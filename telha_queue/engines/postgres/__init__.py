"""The PostgreSQL engine. Requires the `postgres` extra."""

from __future__ import annotations

from telha_queue._internal.extras import install_command
from telha_queue.errors import ConfigError

try:
    import psycopg  # noqa: F401
except ImportError as error:
    raise ConfigError(f"PostgreSQL dependencies are missing ({error}): {install_command('postgres')}") from error
