"""The server: one process owns a queue and serves it to others over gRPC and HTTP.

A listener authenticates each request and runs it on a `Session`, which enforces the permissions declared in
`telha_queue/facade/operations.py`. Listeners never use the queue directly. `serve.py` starts and stops them.

A queue has at most 1,000 tokens, each for up to 64 scopes or for all. A token's name has at most 64 bytes and cannot
contain "/"; with a worker's id, it must fit in 128 bytes. Whitespace around a token is ignored. Rejected requests are
summarized in the log at most every ten seconds.

In a job that a token may not read, the kind and worker id are "(hidden)", and the other hidden fields are empty or
zero. A repeated enqueue still returns the kind, keys and payload that it sent.

A token for particular scopes is restricted as follows:
- It sees the limits and weights of its scopes, and the limits that cover all scopes. Of a limit's overrides and 1,000
  busiest keys, it sees those that count only its own jobs.
- `throttle` cools down only those keys, or else pauses the job's kind in its scope.
- It sees the workers of its scopes. Of a worker that leases from all scopes, it sees no running count, and only the
  kinds and schedules that occur in its own; above 1,024 kinds, the worker's patterns that match one.
- Of the application data, it can use the steps and live output of its scopes: the keys in the family `telha.steps`
  that start with the scope's 32-byte key. As for all data, reading needs `read:work_item`, and writing
  `write:work_item`.
- Its only other data is its scopes' keys in `telha.postponed` and `telha.postponed.payloads`, which hold the jobs of
  `on_dead` that await room in a backlog. Any token may read these with `lease`, and needs `lease` and `enqueue` to
  write them.
"""

from __future__ import annotations

from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings

__all__ = ["Server", "ServerSettings"]
