"""A deferred job runs even if its arguments would no longer pass validation. A reaction does not."""

import json
from dataclasses import InitVar, dataclass, field
from pathlib import Path
from typing import Annotated

import pydantic
import pytest
from pydantic import AfterValidator, BeforeValidator, Field, FilePath, FutureDate, PositiveInt, WrapValidator

from telha_queue import Flow, JobSpec, JobState, current_job
from telha_queue.tasks.codecs.typed_format import TypedFormat
from telha_queue.worker import JSON


@pytest.fixture
def upload(tmp_path):
    (path := tmp_path / "upload").touch()
    return path


def declare_clean_up(app, style, annotation=FilePath):
    """Return a task of the given style, and a list of the arguments that it receives."""
    seen = []

    def sync(upload: annotation) -> None:
        seen.append(upload)

    async def coroutine(upload: annotation) -> None:
        seen.append(upload)

    def batch(upload: list[annotation]) -> None:
        seen.extend(upload)

    def workflow(flow: Flow, upload: annotation) -> None:
        seen.append(upload)

    if style == "workflow":
        return app.workflow(workflow), seen
    function = {"sync": sync, "async": coroutine, "batch": batch}[style]
    return app.task(batch=4 if style == "batch" else None)(function), seen


def run_deferred(app, queue, task, arguments, upload):
    """Defer a job of `task`, and delete the upload before it runs. Returns that job's handle."""

    @app.workflow
    def ingest(flow: Flow) -> None:
        flow.defer("clean up", JobSpec(task.kind, json.dumps(arguments).encode()))
        upload.unlink()

    ingest.enqueue()
    queue.run_due()
    return task.handle(queue.list(kinds=task.kind)[0].job_id)


@pytest.mark.parametrize("style", ["sync", "async", "batch", "workflow"])
def test_deferred_job_skips_constraints_but_a_started_one_does_not(app, upload, style):
    clean_up, seen = declare_clean_up(app, style)

    @app.workflow
    def ingest(flow: Flow, path: Path) -> None:
        flow.defer("clean up", clean_up.spec(path))
        flow.start("start", clean_up.spec(path))
        path.unlink()

    with app.testing() as queue:
        ingest.enqueue(upload)
        queue.run_due()
        [started] = queue.list(state=JobState.DEAD)
        assert (started.kind, started.depends_on) == (clean_up.task.kind, ())
    assert seen == [upload]


@pytest.mark.quick
@pytest.mark.parametrize("options", [{}, {"codec": JSON}], ids=["typed", "json"])
def test_reaction_ignores_a_removed_parameter_but_needs_the_others(app, options):
    def handle(name: str) -> None:
        seen.append((current_job().kind, name))

    seen = []
    app.task("parse", on_dead=app.task("mark_failed", **options)(handle), **options)(handle)
    with app.testing() as queue:
        for arguments in {"name": "a", "removed": 1}, {"removed": 1}:
            queue.enqueue(app.scope, "parse", json.dumps(arguments).encode())
        queue.run_due()
        assert len(queue.list(kinds="mark_failed", state=JobState.DEAD)) == 1
    assert seen == [("mark_failed", "a")]


@pytest.mark.quick
def test_job_with_the_headers_of_a_reaction_is_validated(app):
    @app.task
    def notify(count: PositiveInt) -> None: ...

    @app.task
    def mark_failed() -> None:
        queue.enqueue(app.scope, "notify", b'{"count":0}', headers=current_job().headers)

    with app.testing() as queue:
        app.task("parse", max_attempts=1, on_dead=mark_failed)(lambda: 1 / 0).enqueue()
        queue.run_due()
        assert [job.dead_reason for job in queue.list(kinds="notify")] == ["not_retryable"]


def stat(path):
    Path(path).stat()
    return path


@dataclass
class Checked:
    path: str

    def __post_init__(self):
        self.name = Path(self.path).name
        stat(self.path)


@pydantic.dataclasses.dataclass
class CheckedByPydantic(Checked):
    pass


class CheckedModel(pydantic.BaseModel):
    path: str
    parts: list["CheckedModel"] = []
    _name: str = ""
    name = property(lambda self: self._name)

    def model_post_init(self, context):
        self._name = Path(self.path).name
        stat(self.path)


@dataclass
class Scaled:
    size: int
    factor: InitVar[int] = 1

    def __post_init__(self, factor):
        self.size *= factor


@pytest.mark.quick
@pytest.mark.parametrize("cls", [Checked, CheckedByPydantic, CheckedModel])
def test_deferred_job_gets_an_object_whose_post_init_has_failed(app, upload, cls):
    @app.task
    def clean_up(files: list[cls | int], scaled: Scaled) -> None:
        seen.extend((type(each), each.name, scaled.size) for each in files)

    seen, paths = [], [upload, upload.parent]
    arguments = {"files": [{"path": str(each)} for each in paths], "scaled": {"size": 2, "factor": 3}}
    with app.testing() as queue:
        run_deferred(app, queue, clean_up, arguments, upload)
    assert seen == [(cls, each.name, 6) for each in paths]


@dataclass
class Remote:
    path: str
    bucket: str = "default"


@dataclass
class Measured:
    path: str
    size: int = field(init=False)

    def __post_init__(self):
        self.size = Path(self.path).stat().st_size


@dataclass
class Validated:
    path: Annotated[str, AfterValidator(stat)]


@pytest.mark.parametrize("cls", [Checked, CheckedModel, Measured, Validated])
def test_deleted_file_does_not_change_the_member_of_a_union(upload, cls):
    typed, encoded = TypedFormat.of_value(cls | Remote), json.dumps({"path": str(upload)}).encode()
    before = type(typed.decode(encoded))
    upload.unlink()
    assert type(typed.decode_for_clean_up(encoded)) is before is cls


STATS = {
    "after": Annotated[str, AfterValidator(stat)],
    "before": Annotated[str, BeforeValidator(stat)],
    "wrap": Annotated[str, WrapValidator(lambda value, handler: stat(handler(value)))],
    "union": Annotated[str, AfterValidator(stat)] | int,
}


@pytest.mark.parametrize("annotation", STATS.values(), ids=STATS)
def test_deferred_job_skips_any_error_of_a_validator(app, upload, annotation):
    clean_up, seen = declare_clean_up(app, "sync", annotation)
    with app.testing() as queue:
        run_deferred(app, queue, clean_up, {"upload": str(upload)}, upload)
    assert seen == [str(upload)]


def test_resumed_workflow_does_not_skip_a_validator_that_meets_an_outage(app):
    outages = []

    def look_up(name):
        if outages:
            raise outages[0]
        return name if "@" in name else f"{name}@example.org"

    @app.workflow
    def greet(flow: Flow, address: Annotated[str, AfterValidator(look_up)]) -> str:
        flow.step("fail later", lambda: outages.append(ConnectionError()))
        flow.sleep("pause", 1)
        return address

    with app.testing() as queue:
        job = queue.enqueue(app.scope, "greet", b'{"address":"ana"}')
        queue.advance(2)
        assert "ConnectionError" in greet.handle(job.job_id).record().last_error
        outages.clear()
        assert greet.handle(job.job_id).result(3600) == "ana@example.org"


def test_deferred_workflow_skips_a_validator_again_when_it_resumes(app, upload):
    @app.workflow
    def clean_up(flow: Flow, path: Annotated[str, AfterValidator(stat)]) -> str:
        flow.sleep("pause", 1)
        return path

    with app.testing() as queue:
        assert run_deferred(app, queue, clean_up, {"path": str(upload)}, upload).result(3600) == str(upload)


def test_reaction_can_take_as_a_dict_what_a_constructor_rejects(app, upload):
    @app.task
    def clean_up(file: dict) -> None:
        seen.append(file)

    @app.task(max_attempts=1, on_dead=clean_up)
    def parse(file: Checked) -> None: ...

    seen = []
    with app.testing() as queue:
        parse.enqueue(Checked(str(upload)))
        upload.unlink()
        queue.run_due()
    assert seen == [{"path": str(upload)}]


FileName = Annotated[str, Field(pattern=r"^\w+\.pdf$")]


def plain_name(name):
    if "/" in name:
        raise ValueError("must not have a slash")
    return name


@dataclass
class Named:
    name: str

    def __post_init__(self):
        plain_name(self.name)


PlainName = Annotated[str, AfterValidator(plain_name)]


def react_to_rejection(app, annotation, value, *, own=None, style="sync"):
    """Let a job die of `value`. Returns what its reaction has received, and that job's error."""
    clean_up, seen = declare_clean_up(app, style, own or annotation)

    @app.task(on_dead=clean_up)
    def parse(upload: annotation) -> None: ...

    with app.testing() as queue:
        queue.enqueue(app.scope, "parse", json.dumps({"upload": value}).encode())
        queue.run_due()
        assert queue.list(kinds="parse")[0].last_error.startswith("BadPayload")
        return seen, queue.list(kinds=clean_up.kind)[0].last_error


@pytest.mark.parametrize("style", ["sync", "async", "batch", "workflow"])
def test_reaction_gets_no_value_that_its_validator_rejects(app, style):
    seen, error = react_to_rejection(app, PlainName, "../ledger.db", style=style)
    assert seen == []
    assert "must not have a slash" in error
    assert "loosen the annotations of the on_dead task" in error


CHECKS = {
    "bound": (PositiveInt, 0),
    "pattern": (list[FileName | int] | None, ["../a"]),
    "post init": (Named, {"name": "../a"}),
    "file": (FilePath, "/missing"),
    "time": (FutureDate, "2001-01-01"),
    **{name: (annotation, "/missing") for name, annotation in STATS.items()},
}


@pytest.mark.parametrize(("annotation", "value"), CHECKS.values(), ids=CHECKS)
def test_reaction_keeps_each_check(app, annotation, value):
    seen, error = react_to_rejection(app, annotation, value)
    assert (seen, "loosen" in error) == ([], True)


def test_reaction_with_a_looser_annotation_runs(app):
    assert react_to_rejection(app, FilePath, "/missing", own=Path) == ([Path("/missing")], None)


def test_reaction_is_validated_if_the_job_died_before_its_own_validation(app):
    clean_up, seen = declare_clean_up(app, "sync", PlainName)

    @app.task(max_attempts=1, on_dead=clean_up)
    def parse(upload: PlainName) -> None: ...

    def deny_parsing(job):
        if job.kind == "parse":
            raise PermissionError
        yield

    with app.testing(middleware=[deny_parsing]) as queue:
        queue.enqueue(app.scope, "parse", b'{"upload":"../ledger.db"}', max_attempts=1)
        queue.run_due()
        assert {job.kind for job in queue.list(state=JobState.DEAD)} == {"parse", clean_up.kind}
    assert seen == []
