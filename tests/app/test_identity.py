"""A call reaches the function and the tenant that it names."""

from functools import wraps
from uuid import UUID

import pytest

from telha_queue import App, Scope, current_job
from telha_queue.errors import ConfigError, InvalidScope
from telha_queue.scope import scope_of

pytestmark = pytest.mark.quick

TENANT = UUID("4e114b08-1b32-49df-916e-16c4684a3307")


def welcome():
    return "welcomed"


def delete():
    return "deleted"


def closure(function):
    def wrapper() -> str:
        return function()

    return wrapper


class Runner:
    def __init__(self, function):
        self.function = function

    def run(self) -> str:
        return self.function()


WRAPPERS = {
    "closure": closure,
    "method": lambda function: Runner(function).run,
    "wraps": lambda function: wraps(welcome)(closure(function)),
}


@pytest.mark.parametrize("wrap", WRAPPERS.values(), ids=WRAPPERS)
def test_function_that_only_shares_a_name_needs_its_own_kind(app, wrap):
    first = app.task(wrap(welcome))
    with pytest.raises(ConfigError, match=r"is used by .* @app.task\(kind="):
        app.task(wrap(delete))
    second = app.task(kind="delete")(wrap(delete))
    with app.testing():
        assert (first.enqueue().result(0), second.enqueue().result(0)) == ("welcomed", "deleted")


def test_tasks_from_a_loop_need_their_own_kinds(app):
    source = "for region in 'eu', 'us':\n  @app.task\n  def sync(region=region): return region"
    with pytest.raises(ConfigError, match="kind 'sync' is used by"):
        exec(source, {"app": app, "__name__": "regions"})


def test_decorated_task_is_replaced_after_a_reload(app):
    names = {"app": app, "decorate": lambda function: wraps(function)(closure(function)), "__name__": "mail"}
    exec("@app.task\n@decorate\ndef send(): return 'old'", names)
    old = names["send"]
    exec("@app.task\n@decorate\ndef send(): return 'new'", names)
    with app.testing():
        assert old.enqueue().result(0) == "new"


def test_uuid_is_the_tenant_that_commands_name(live_app):
    @live_app.task
    def tenant() -> UUID:
        return current_job().scope.tenant_id

    handle = tenant.options(scope=TENANT).enqueue()
    assert handle.scope == scope_of(str(TENANT)) == App("unused", scope=TENANT).scope
    with live_app.worker(scope=TENANT):
        assert tenant.options(scope=TENANT).handle(handle.job_id).result(30) == TENANT
    with pytest.raises(InvalidScope, match=r"Scope\.tenant"):
        live_app.queue.list(TENANT)


def test_nil_uuid_is_not_a_tenant():
    with pytest.raises(ConfigError, match="nil UUID"):
        App("unused", scope=UUID(int=0))


@pytest.mark.parametrize(
    ("text", "remedy"),
    [
        (str(TENANT), f"UUID('{TENANT}')"),
        (TENANT.hex.upper(), f"UUID('{TENANT.hex.upper()}')"),
        (f"{TENANT}/{TENANT}", f"Scope.tenant(UUID('{TENANT}'), UUID('{TENANT}'))"),
        ("system", "Scope.SYSTEM"),
    ],
)
def test_text_that_commands_read_as_another_scope_is_refused(app, text, remedy):
    task = app.task(welcome)
    with pytest.raises(InvalidScope) as refusal:
        task.options(scope=text)
    assert f"pass {remedy} " in str(refusal.value)
    assert f"Scope.named('{text}')" in str(refusal.value)
    with pytest.raises(ConfigError, match="ambiguous"):
        App("unused", scope=text)
    assert task.options(scope=Scope.named(text)).spec().scope == Scope.named(text)
