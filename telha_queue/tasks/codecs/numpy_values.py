"""Converts NumPy's scalars and arrays to built-in values, without importing NumPy."""

from __future__ import annotations

import sys
from typing import Any


def from_numpy(value: Any, *, arrays: bool = True) -> Any:
    """Return the built-in scalar or nested list that equals a NumPy value. If there is none, return the argument."""
    numpy = sys.modules.get("numpy")
    if numpy is None or not isinstance(value, (numpy.generic, numpy.ndarray)) or (value.ndim and not arrays):
        return value
    # A list would lose the names of a record's fields, and what a subclass adds, such as a mask or a unit.
    is_extended = isinstance(value, numpy.ndarray) and type(value) not in (numpy.ndarray, numpy.matrix, numpy.memmap)
    if is_extended or value.dtype.kind == "V":
        return value
    if value.dtype.kind in "mM":
        return _from_times(numpy, value)
    if value.dtype.char in "gG":  # extended precision
        narrow = value.astype(float if value.dtype.kind == "f" else complex)
        return narrow.tolist() if (narrow == value).all() else value
    return value.tolist()


def _from_times(numpy: Any, value: Any) -> Any:
    """`tolist` returns a bare integer for a time that Python's classes cannot hold, and None for NaT."""
    is_fine = numpy.datetime_data(value.dtype)[0] in ("ns", "ps", "fs", "as")
    times = value.astype(f"{value.dtype.kind}8[us]") if is_fine else value
    is_exact = (times == value).all() and int not in map(type, times.ravel().tolist())
    return times.tolist() if is_exact else value
