"""The chat of the agents guide lasts, writes each turn once, and survives a failure at any write."""

import itertools
import runpy

import pytest
from pydantic_ai import ModelMessagesTypeAdapter
from pydantic_ai.models.function import FunctionModel

from telha_queue import Item, Reset
from telha_queue.errors import StorageError
from telha_queue.testing import run_due
from telha_queue.worker import Job
from tests.checks.pages import page
from tests.checks.test_examples import EXAMPLE


class Chat:
    """The guide's program, with a model that repeats the user's message."""

    def __init__(self, path):
        self.names = runpy.run_path(str(path), {"model": FunctionModel(stream_function=self.echo)})
        self.app, self.seen = self.names["app"], []

    async def echo(self, messages, _info):
        self.seen.append(len(messages))
        yield messages[-1].parts[0].content

    def talk(self, messages):
        """Return the text that a browser shows in the end, and the texts of each turn in the database."""
        run = self.names["chat"].enqueue()
        for message in [*messages, ""]:
            run.signal("message", message)
            run_due(self.app.queue, self.app.tasks)
        run.result(3600)
        items = []
        for event in run.output():
            if isinstance(event, Reset):
                items = [item for item in items if item.position <= event.to]
            elif isinstance(event, Item):
                items.append(event)
        rows = self.names["execute"]("SELECT messages FROM turn WHERE chat = ? ORDER BY number", str(run.job_id))
        turns = [[each.parts[0].content for each in ModelMessagesTypeAdapter.validate_json(row)] for (row,) in rows]
        return "".join(item.value for item in items), turns


@pytest.fixture
def chat(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    [program] = (program for program, _ in EXAMPLE.findall(page("docs/guides/agents.md")) if "save_turn" in program)
    (path := tmp_path / "chat.py").write_text(program.replace('Agent("test"', "Agent(model"))
    made = Chat(path)
    with made.app.testing():
        yield made


@pytest.mark.timeout(600)
def test_long_chat_writes_the_same_in_each_turn(chat, monkeypatch):
    write_rows, sizes = Job._write_rows, []

    def counting(job, rows, **options):
        sizes.append(sum(len(value or b"") for _, value in rows))
        write_rows(job, rows, **options)

    monkeypatch.setattr(Job, "_write_rows", counting)
    messages = [f"{number:2000}" for number in range(200)]
    shown, turns = chat.talk(messages)
    assert (shown.splitlines(), turns) == (messages, [[each, each] for each in messages])
    assert max(chat.seen) == 2 * chat.names["REMEMBERED_TURNS"] + 1
    assert sum(sizes) < 10_000 * len(messages)


@pytest.mark.parametrize("is_written", [False, True])
def test_attempt_that_ends_at_any_write_loses_and_repeats_no_turn(chat, monkeypatch, is_written):
    write_rows, countdown = Job._write_rows, [0]

    def failing(job, rows, **options):
        countdown[0] -= 1
        if countdown[0] or is_written:
            write_rows(job, rows, **options)
        if not countdown[0]:
            raise StorageError("the connection was lost")

    monkeypatch.setattr(Job, "_write_rows", failing)
    for number in itertools.count(1):
        countdown[0] = number
        assert chat.talk(["one", "two"]) == ("one\ntwo\n", [["one", "one"], ["two", "two"]]), number
        if countdown[0] > 0:
            break
    assert number > 8
