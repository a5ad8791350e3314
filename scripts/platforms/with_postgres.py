"""Run a command with the URL of a temporary PostgreSQL server as its last argument."""

import subprocess
import sys

from tests.postgres.servers import Server

with Server() as server:
    sys.exit(subprocess.call([*sys.argv[1:], server.url()]))
