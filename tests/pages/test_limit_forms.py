"""Budgets, overrides, cooldowns and timed pauses on the dashboard, and the forms that change them."""

from __future__ import annotations

import re
from html import unescape
from uuid import UUID

import pytest

from telha_queue import Exact, Scope
from telha_queue.limits import Limit, LimitOverride
from telha_queue.server.access import Permission
from telha_queue.server.pages import limit_keys
from telha_queue.server.tokens import Tokens
from tests.metered_workload import ACME, metered_workload

MARKUP = '<b id="x">&amp; '


def fields_of(response, action):
    """Return what a browser would submit for the first form with this action."""
    form = re.search(rf'(?s)action="{action}">(.*?)</form>', response.text)[1]
    inputs = [
        tag for tag in re.findall(r"<input [^>]*>", form) if not re.search('"(radio|checkbox)"(?!.* checked>)', tag)
    ]
    return {re.search('name="(.*?)"', tag)[1]: unescape(re.search('value="(.*?)"', tag)[1]) for tag in inputs}


def submit(client, page, action, **changes):
    """Submit a form of a page, which is a URL or a response."""
    response = client.get(page) if isinstance(page, str) else page
    return client.post(action, data=fields_of(response, action) | changes)


def test_pages_show_why_jobs_wait(client, queue):
    jobs = metered_workload(queue)
    text = client.text_of("/limits")
    assert "scope acme cooldown ends in 30 s Override: cost 500,000 in 1 min 1 100,000 of 500,000 1 of 2" in text
    assert "scope globex backlog full, 1 oversized 1 81,000 of 90,000 2 of 2" in text
    page = client.text_of(f"/jobs/{jobs['oversized'].job_id}")
    assert "Waiting for a larger budget" in page
    assert "Cost 90,001" in page
    assert "kind mail in every scope, ends in 10 min" in client.text_of("/")
    assert "in 10 min" in client.text_of("/pauses")


@pytest.mark.parametrize(
    "scope", [Scope.named(" padded "), Scope.tenant(UUID(int=5), UUID(int=6)), Scope.named("system"), Scope.SYSTEM]
)
def test_editing_changes_only_the_edited_field(client, queue, scope):
    kinds = (Exact("a, b*"), "a*", Exact("x"), "x", MARKUP, *(f"k{number}" for number in range(59)))
    rates = {"rate": (7, 90.000001), "cost_rate": (10**15, 5400)}
    queue.set_limit(MARKUP, scope=scope, kinds=kinds, by="group", running=1, ordered=True, waiting=3, **rates)
    [before] = queue.limits()
    form = client.get(client.link("/limits", "Edit…"))
    assert '<b id="x">' not in form.text + client.get("/limits").text
    rejected = submit(client, form, "/limits/edit", waiting="many")
    assert rejected.status_code == 422
    assert submit(client, rejected, "/limits/edit", waiting="4").status_code == 303
    [after] = queue.limits()
    assert after == before._replace(waiting=4)
    assert [*map(type, after.kinds)] == [*map(type, before.kinds)]
    assert [submit(client, form, f"/limits/{action}").status_code for action in ("edit", "remove")] == [409, 409]
    assert queue.limits() == [after]
    submit(client, client.link("/limits", "Edit…"), "/limits/remove")
    assert queue.limits() == []
    assert submit(client, form, "/limits/edit").status_code == 422


@pytest.mark.quick
def test_rejected_limit_keeps_the_input(client, queue):
    queue.set_limit("taken", running=1)
    queue.enqueue(ACME, "embed")
    typed = {"name": " llm ", "limit_scope": "acme", "by": "scope", "kind0": "embed", "exact0": "1", "cost_rate": "9/m"}
    for error, change in {
        "exists; edit it": {"name": "taken"},
        "must be N/DURATION": {"rate": MARKUP},
        "only a literal *": {"kind1": "sync:*"},
        "nothing to limit": {"cost_rate": ""},
    }.items():
        response = submit(client, "/limits/add", "/limits/add", **typed | change)
        assert (response.status_code, error in response.text) == (422, True)
        assert fields_of(response, "/limits/add").items() >= (typed | change).items()
    submit(client, "/limits/add", "/limits/add", **typed)
    assert queue.limits() == [
        Limit("llm", ACME, (Exact("embed"),), "scope", cost_rate=(9, 60)),
        Limit("taken", running=1),
    ]


def test_dropping_overrides_needs_confirmation(client, queue):
    metered_workload(queue)
    assert "deletes the limit" in submit(client, "/limits/edit?name=llm", "/limits/edit", by="kind").text
    assert queue.limit_overrides("llm")
    submit(client, "/limits/edit?name=llm", "/limits/edit", by="kind", drops_overrides="1")
    assert (queue.limits()[0].by, queue.limit_overrides("llm")) == ("kind", [])


def test_override_and_cooldown_of_a_key(client, queue, clock, monkeypatch):
    monkeypatch.setattr(limit_keys, "PAGE_OVERRIDES", 1)
    queue.set_limit("crm", by="group", running=1, rate=(5, 60))
    for group in (MARKUP, "ann"):
        queue.set_limit_override("crm", scope=ACME, group=group, rate=(7, 0.5))
    url = client.link("/limits/overrides?name=crm", "Change…")
    assert fields_of(submit(client, url, "/limits/key/override", running="0"), "/limits/key/override")["running"] == "0"
    assert submit(client, url, "/limits/key/override", running="3").headers["location"] == url
    assert queue.limit_overrides("crm")[0] == LimitOverride(ACME, MARKUP, 3, (7, 0.5))
    assert "group ann" in client.text_of(client.link("/limits/overrides?name=crm", "More overrides"))

    assert "a scope and a group" in client.get("/limits/find?name=crm&key=ann").text
    url = client.get("/limits/find?name=crm&key_scope=acme+&key=+ann").headers["location"]
    assert "is not a duration" in submit(client, url, "/limits/key/cooldown", duration="soon").text
    submit(client, url, "/limits/key/cooldown", duration="30s")
    assert [(key.key, key.cooldown_until) for key in queue.limit_usage("crm")] == [("ann", clock() + 30_000_000)]
    submit(client, url, "/limits/key/cooldown", duration="0")
    assert queue.limit_usage("crm") == []

    queue.set_limit("crm", by="group", running=1)
    assert "no rate to override" in submit(client, url, "/limits/key/override", running="2").text
    queue.set_limit("crm", scope=Scope.SYSTEM, by="group", running=1)
    submit(client, url, "/limits/key/remove")
    assert [row.key for row in queue.limit_overrides("crm")] == [MARKUP]


def test_changes_need_the_csrf_token_and_admin_rights(client, queue, directory):
    metered_workload(queue)
    before = queue.limits(), queue.limit_usage("llm")
    fields = {"name": "llm", "key_scope": "acme", "waiting": "9", "duration": "0"}
    actions = [f"/limits/{path}" for path in ("add", "edit", "remove", "key/override", "key/remove", "key/cooldown")]
    assert {client.post(action, data=fields).status_code for action in actions} == {403}
    token = Tokens(directory).create("ops", None, [Permission.READ, Permission.WRITE])
    client.submit_form("/login", "/login", token=token)
    assert {client.submit_form("/limits", action, **fields).status_code for action in actions} == {403}
    assert (queue.limits(), queue.limit_usage("llm")) == before
    overrides = client.text_of(client.link("/limits", "See overrides"))
    assert "scope acme" in overrides
    assert "…" not in (client.text_of("/limits") + overrides)


def test_pause_with_a_duration_and_copy_with_a_cost(client, queue, clock):
    rejected = submit(client, "/pauses", "/pauses", kind="mail", duration="a while")
    assert (rejected.status_code, queue.paused()) == (422, [])
    submit(client, rejected, "/pauses", duration="10m")
    assert [(pause.kind, pause.until) for pause in queue.paused()] == [("mail", clock() + 600_000_000)]
    url = f"/jobs/{queue.enqueue(ACME, 'embed', cost=1200).job_id}/copy"
    for change in ({}, {"cost": "0"}):
        submit(client, url, url, **change)
    assert [job.cost for job in queue.list()] == [1200, 1200, 0]
