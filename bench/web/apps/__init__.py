"""The same application on each queue. A module is imported in a run's directory, and defines these functions.

- `connect()`, `send(number)` and `count_waiting()`, which are awaited;
- `round_trip(number)`, also awaited, if the queue stores results;
- `send_backlog(ledger)`, if it runs on PostgreSQL. The tasks of the backlog record themselves in `started`.
"""

import os
from pathlib import Path

from bench.ledger import Ledger

LOCATION = os.environ["BENCH_LOCATION"]
started = Ledger(Path("started"))
