"""Applies the events of a job's output as a reader must."""

from telha_queue import Item


def surviving(events):
    """Return the values that remain after all resets."""
    items, position = [], 0
    for event in events:
        assert event.position > position
        position = event.position
        if isinstance(event, Item):
            items.append(event)
        else:
            items = [item for item in items if item.position <= event.to]
    return [item.value for item in items]
