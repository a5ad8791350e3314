"""What an App's workflow sees after an error, a wait or a retry, on each kind of queue."""

from datetime import date
from ipaddress import IPv4Address
from uuid import UUID, uuid4

import pytest
from pydantic import BaseModel, Field, FilePath, FutureDate, field_validator

from telha_queue.errors import ConfigError, JobFailed
from telha_queue.tasks.codecs.typed import format_of
from telha_queue.worker import BadPayload, Permanent, Released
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


def test_accepted_values_stay_valid(live_app, tmp_path):
    (file := tmp_path / "upload").touch()

    class Upload(BaseModel):
        path: FilePath
        pattern: str = ""

        @field_validator("pattern", mode="wrap")
        @classmethod
        def check(cls, value, handler):
            assert file.exists()
            return handler(value)

    upload = Upload(path=file, pattern="*")

    def find() -> Upload:
        return upload

    child = live_app.task(find)

    @live_app.workflow(max_attempts=1)
    def ingest(flow, given: Upload) -> bool:
        values = [given, flow.step("find", find), flow.wait("sent", Upload), *flow.gather("all", [child.spec()])]
        if file.exists():
            file.unlink()
            raise Released
        with pytest.raises(BadPayload):  # this one was never accepted
            flow.wait("late", Upload)
        return values == [upload] * 4

    run = ingest.enqueue(upload)
    for name in "sent", "late":
        run.signal(name, upload)
    with live_app.worker():
        assert run.result(TIMEOUT_SECS)


@pytest.mark.quick
def test_accepted_value_must_still_have_its_type():
    assert format_of(FutureDate).decode_accepted(b'"2001-02-03"') == date(2001, 2, 3)
    for annotation in FutureDate, IPv4Address, Section:
        with pytest.raises(ValueError, match="validation error"):
            format_of(annotation).decode_accepted(b'"soon"')


class Refund(BaseModel):
    amount: int = Field(lt=0)
    due: FutureDate | None = None


class Charge(BaseModel):
    amount: int = Field(gt=0)
    due: FutureDate | None = None


@pytest.mark.quick
@pytest.mark.parametrize("other", [int, Refund])  # a model that is used twice becomes a reference
def test_waived_check_does_not_change_the_member_of_a_union(other):
    typed = format_of(tuple[FutureDate, Refund | Charge, other | None])
    assert typed.decode_accepted(b'["2001-02-03", {"amount": 5}, null]')[1] == Charge(amount=5)


@pytest.mark.quick
def test_check_in_a_union_is_waived_only_if_the_member_is_certain():
    overdue = b'{"amount": 5, "due": "2001-02-03"}'
    assert format_of(int | Charge).decode_accepted(overdue).due == date(2001, 2, 3)
    with pytest.raises(ValueError, match="in the future"):
        format_of(Refund | Charge).decode_accepted(overdue)


def test_retry_that_stops_at_a_defer_keeps_the_original_error(live_app):
    release = live_app.task("release")(lambda: None)

    @live_app.workflow
    def ship(flow):
        flow.defer("release", release.spec())
        raise Permanent("not paid") from ConnectionError("gateway is down")

    run, errors = ship.enqueue(), []
    with live_app.worker():
        for _ in range(3):
            with pytest.raises(JobFailed):
                run.result(TIMEOUT_SECS)
            errors.append(run.record().last_error)
            run.retry()
    assert errors[1] == errors[2]
    assert all(part in errors[2] for part in ("retry from step 1", "Permanent: not paid", "gateway is down"))
