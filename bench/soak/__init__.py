"""Shows whether the resources of a directory's owner level off under a steady load with retention.

The benchmark owns a directory with `purge_after_secs=60`, and serves it as a background owner does. A worker and a
producer use it through `App`, in 500 scopes. Each round runs a task and a workflow with two steps, two children and a
signal, with output and idempotency keys: seven jobs in all.

The owner samples itself, which needs glibc 2.33. Counting the rows adds to its CPU time and its block cache. "Other
malloc" is the allocated memory outside the memtables and that cache. The table has each resource's peak per period:

- Rows, threads, sockets and disk use should level off. Most of the disk is WAL, up to 4 times `memtable_bytes`.
- Descriptors take longer, because each WAL and SST file has one. A column family collects up to four new SST files
  before it compacts them, or eight for `jobs` and `ids`, which can take over an hour.
- Allocated memory should level off once the memtables and the block cache are full.
- Resident memory can rise for most of the hour, so one run cannot prove an upper limit. The owner calls `malloc_trim`,
  because glibc otherwise keeps freed memtables in its arenas.
"""
