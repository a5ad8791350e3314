"""What an App's workflow sees after an error, a wait or a retry, on each kind of queue."""

from uuid import UUID, uuid4

import pytest
from pydantic import BaseModel, Field

from telha_queue.errors import ConfigError, JobFailed
from telha_queue.worker import Permanent, Released
from tests.polling import TIMEOUT_SECS


class Section(BaseModel):
    id: UUID = Field(default_factory=uuid4)
    title: str = ""


class Document(Section):
    cover: Section = Field(default_factory=Section)
    sections: dict[str, list[Section]] = {}


@pytest.mark.parametrize(("retries", "charges"), [(True, 2), (False, 1)])
def test_option_decides_whether_a_transient_error_is_retried_before_except(live_app, retries, charges):
    calls = []
    declare = live_app.workflow(retries_before_except=retries, max_attempts=2, backoff_base_secs=0.001)

    def charge():
        calls.append("charge")
        raise TimeoutError

    @declare
    def pay(flow):
        try:
            flow.step("charge", charge)
        except TimeoutError:
            raise Permanent("check by hand") from None

    @declare
    async def pay_async(flow):
        try:
            await flow.step("charge", charge)
        except TimeoutError:
            raise Permanent("check by hand") from None

    with live_app.worker():
        for workflow in pay, pay_async:
            with pytest.raises(JobFailed, match="check by hand"):
                workflow.enqueue().result(TIMEOUT_SECS)
    assert len(calls) == 2 * charges
    with pytest.raises(ConfigError, match="True or False"):
        live_app.workflow(retries_before_except="no")


def test_signal_keeps_its_generated_defaults_and_its_unset_fields(live_app):
    seen, sent = [], {"title": "Final", "sections": {"body": [{"title": "One"}, {"id": str(uuid4())}]}}

    @live_app.workflow
    def review(flow):
        seen.append(flow.wait("edit", Document))
        if len(seen) == 1:
            raise Released

    run = review.enqueue()
    run.signal("edit", sent)
    with live_app.worker():
        run.result(TIMEOUT_SECS)
    assert seen[0] == seen[1]
    assert [each.model_dump(mode="json", exclude_unset=True) for each in seen] == [sent] * 2
