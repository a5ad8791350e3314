"""The steps of the random programs that process items in an order that asyncio decides."""

from collections import Counter

from tests.workflows.harness import pass_turns


class ItemSteps:
    """Counts the steps that succeed, and collects the values that reach the wrong call."""

    def __init__(self, random):
        self.random, self.ran, self.wrong_values = random, Counter(), []
        self.names_items = False
        self.missing = None
        """The item whose fetch always fails."""
        self.failing = set()
        """The names and items of the steps that fail once."""

    async def work(self, name, item):
        await pass_turns(self.random.choice([0, 10, 100]))
        if (name, item) == ("fetch", self.missing):
            raise LookupError
        if (name, item) in self.failing:
            self.failing.remove((name, item))
            raise ConnectionError
        self.ran[name, item] += 1
        return f"{name} {item}"

    async def steps(self, flow, names, item):
        for name in names:
            value = await flow.step(f"{name} {item}" if self.names_items else name, self.work, name, item)
            if value != f"{name} {item}":
                self.wrong_values.append((name, item, value))
