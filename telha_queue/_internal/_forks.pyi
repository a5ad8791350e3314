from collections.abc import Iterable
from socket import socket

def guard_signals(numbers: Iterable[int], notice: socket) -> None: ...
