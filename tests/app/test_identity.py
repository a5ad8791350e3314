"""A call reaches the function and the tenant that it names."""

import asyncio
from functools import cache, partial
from uuid import UUID, uuid4

import pytest

from telha_queue import App, Scope, current_job
from telha_queue.errors import ConfigError, InvalidScope
from telha_queue.scope import scope_of

TENANT = UUID("4e114b08-1b32-49df-916e-16c4684a3307")


def welcome():
    return "welcomed"


def delete():
    return "deleted"


def closure(function):
    def wrapper() -> str:
        return function()

    return wrapper


def default_argument(function):
    def inner(function=function):
        return function()

    return closure(inner)


class Runner:
    def __init__(self, function):
        self.function = function

    def run(self) -> str:
        return self.function()


WRAPPERS = {
    "closure": closure,
    "nested": lambda function: closure(closure(function)),
    "partial": lambda function: closure(partial(function)),
    "cached": lambda function: closure(cache(function)),
    "default": default_argument,
    "method": lambda function: Runner(function).run,
}


@pytest.mark.parametrize("wrap", WRAPPERS.values(), ids=WRAPPERS)
def test_replaced_task_never_runs_another_function(app, wrap):
    first = app.task(wrap(welcome))
    urgent = first.options(priority=0)
    second = app.task(wrap(delete))
    with app.testing() as queue:
        for call in first.enqueue, first.spec, urgent.enqueue, lambda: asyncio.run(first.enqueue_async()):
            with pytest.raises(ConfigError, match=r"wraps \S+\.welcome, but .* wraps \S+\.delete; use functools"):
                call()
        assert queue.list() == []
        assert second.enqueue().result(0) == "deleted"
        app.task(wrap(welcome))
        assert first.enqueue().result(0) == "welcomed"


def test_tasks_of_an_app_factory_stay_usable(app):
    def create(settings):
        @app.task
        @closure
        def describe():
            return name(1)

        def name(depth):
            return name(depth - 1) if depth else settings.__name__

        return describe

    first, second = create(int), create(str)
    with app.testing():
        assert first.enqueue().result(0) == second.enqueue().result(0) == "str"


@pytest.mark.parametrize(("module", "is_same"), [("mail", True), ("__main__", True), ("sms", False)])
def test_module_is_part_of_a_wrapped_functions_name(app, module, is_same):
    modules = [{"app": app, "closure": closure, "__name__": name} for name in (module, "mail")]
    for names in modules:
        exec("@app.task\n@closure\ndef send(): return __name__", names)
    if is_same:
        assert modules[0]["send"].spec().kind == "wrapper"
    else:
        with pytest.raises(ConfigError, match=r"sms\.send"):
            modules[0]["send"].spec()


def test_uuid_is_the_tenant_that_commands_name(live_app, caplog):
    @live_app.task
    def tenant() -> UUID:
        return current_job().scope.tenant_id

    handle = tenant.options(scope=TENANT).enqueue()
    assert handle.scope == scope_of(str(TENANT)) == App("unused", scope=TENANT).scope
    with live_app.worker(scope=TENANT):
        assert tenant.options(scope=TENANT).handle(handle.job_id).result(30) == TENANT
    assert "looks like a UUID" not in caplog.text
    with pytest.raises(InvalidScope, match=r"Scope\.tenant"):
        live_app.queue.list(TENANT)


def test_nil_uuid_is_not_a_tenant():
    with pytest.raises(ConfigError, match="nil UUID"):
        App("unused", scope=UUID(int=0))


@pytest.mark.parametrize("text", [str(TENANT), TENANT.hex.upper(), f"{TENANT}/{TENANT}"])
def test_uuid_text_stays_a_name_with_one_warning(app, caplog, text):
    task = app.task(welcome)
    task.options(scope="acme")
    task.options(scope=Scope.named(text))
    assert not caplog.records
    assert task.options(scope=text).spec().scope == Scope.named(text)
    task.options(scope=str(uuid4()))
    [message] = caplog.messages
    assert "Scope.tenant" in message
    assert scope_of(message.split()[-1]) == Scope.named(text)
