"""Finds RocksDB's tools."""

import shutil

LDB = shutil.which("rocksdb_ldb") or "ldb"  # Homebrew adds the prefix
