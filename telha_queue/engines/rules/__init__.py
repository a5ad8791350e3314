"""The queue rules that involve more than one transition or job, shared by the memory and PostgreSQL engines.

They cover keys, dependencies, batches, transactions and retention, and work on any `Store`. The RocksDB engine has an
independent implementation in ext/ops/, and tests/model/ compares the two.
"""
