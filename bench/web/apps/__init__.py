"""The same application on each queue. A module is imported in a run's directory, and defines these functions.

- `connect()`, `send(number)` and `count_waiting()`, which are awaited;
- `round_trip(number)`, also awaited, if the queue stores results.
"""

import os

LOCATION = os.environ["BENCH_LOCATION"]
