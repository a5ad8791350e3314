"""The ticket of the ReadyTicket and WaitReady calls.

It has 52 bits, which leaves room in 64 for the client's own wake counter. It holds the low bits of the poll time, to
detect delayed jobs that have become due since, and the low bits of the queue's change counter.
"""

TICKET_BITS = 52
TIME_UNIT_US = 1024
COUNTER_BITS = 16
COUNTER_MASK = (1 << COUNTER_BITS) - 1
TIME_MASK = (1 << TICKET_BITS - COUNTER_BITS) - 1
"""Selects the time units stored in a ticket. Wraps after about two years."""


def pack_ticket(counter: int, now_us: int) -> int:
    """Return the ticket for a change counter and the server's time, read in that order."""
    return (now_us // TIME_UNIT_US & TIME_MASK) << COUNTER_BITS | counter & COUNTER_MASK


def unpack_time_us(ticket: int, now_us: int) -> int:
    """Return the time, rounded down, of a ticket that was issued no later than `now_us`."""
    now = now_us // TIME_UNIT_US
    age = now - (ticket >> COUNTER_BITS) & TIME_MASK
    return max(now - age, 0) * TIME_UNIT_US  # a time in the future wraps, and an engine cannot take a negative one
