"""Fields added to a released named tuple are attributes only, and no copy loses them."""

import copy
import json
import pickle
import pkgutil

import pytest

from telha_queue import JobSpec, Unique
from telha_queue._internal import _wire
from telha_queue._internal._facade import NewJob
from telha_queue._internal.named_tuples import field_names
from telha_queue.limits import Limit, LimitUsage
from telha_queue.reports import Pause, WorkerInfo
from telha_queue.shared.values import from_fields, to_fields
from telha_queue.workflows.children import TaskSpec
from tests.compat.public_api import released_facts

RELEASED_LENGTHS = dict(fact.split(" has length ") for fact in released_facts() if " has length " in fact)
GROWN = {JobSpec: 14, TaskSpec: 14, Unique: 3, Limit: 8, LimitUsage: 4, Pause: 4, WorkerInfo: 8}


@pytest.fixture(params=GROWN, ids=lambda cls: cls.__name__)
def value(request):
    """An instance whose fields are 100, 101 and so on."""
    return request.param(*range(100, 100 + len(field_names(request.param))))


@pytest.fixture
def plain(value):
    return tuple(range(100, 100 + GROWN[type(value)]))


def attributes(value):
    return {name: getattr(value, name) for name in field_names(type(value))}


def test_public_named_tuples_have_their_released_length():
    assert RELEASED_LENGTHS["telha_queue:JobSpec"] == "14"
    classes = {path: pkgutil.resolve_name(path) for path in RELEASED_LENGTHS}
    lengths = {path: str(len([*tuple.__new__(cls, field_names(cls))])) for path, cls in classes.items()}
    assert lengths == RELEASED_LENGTHS, "see 'Adding a field to a public named tuple' in CONTRIBUTING.md"


@pytest.mark.parametrize(
    "use",
    [
        *(len, list, hash, json.dumps),
        lambda each: (each[-1], each[1:], each[::-1], [*reversed(each)]),
        lambda each: [(number in each, each.count(number)) for number in range(100, 120)],
        lambda each: (each + (1,), (1,) + each, each + each, each * 2, 2 * each),  # noqa: RUF005
    ],
)
def test_sequence_operations_see_the_released_fields(value, plain, use):
    assert use(value) == use(plain)


def test_added_field_has_no_position(value, plain):
    assert isinstance(value, tuple)
    assert len(value._fields) == len(plain)
    with pytest.raises(IndexError):
        value[len(plain)]
    with pytest.raises(ValueError, match="not in tuple"):
        value.index(plain[-1] + 1)


def test_patterns_match():
    match Unique.debounce("key", 5):
        case (key, _, on_conflict) as whole:
            assert (key, on_conflict, whole.max_wait_secs) == ("key", "debounce", 5)
        case _:
            pytest.fail("no pattern matched")


def test_comparisons(value, plain):
    assert (value == plain, plain == value, value <= plain, plain >= value) == (True,) * 4
    assert (value != plain, plain != value, value > plain, plain < value, value == list(plain)) == (False,) * 5
    greater = value._replace(**{field_names(type(value))[-1]: 999})
    assert (value == greater, value != greater, value < greater) == (False, True, True)
    assert len({value, greater, copy.copy(value)}) == 2


def test_copies_keep_every_field(value):
    pickled = [pickle.loads(pickle.dumps(value, protocol)) for protocol in range(pickle.HIGHEST_PROTOCOL + 1)]
    made = [value._make(value), value._make(attributes(value).values()), value._replace()]
    for each in (*pickled, *made, copy.copy(value), copy.deepcopy(value)):
        assert (type(each), attributes(each)) == (type(value), attributes(value))
    assert value._asdict() == attributes(value)
    assert all(f"{name}={field}" in repr(value) for name, field in attributes(value).items())


def test_make_accepts_the_released_fields(value, plain):
    assert attributes(value._make(plain)) == attributes(type(value)(*plain))
    for wrong in (plain[:-1], [*attributes(value).values(), 1]):
        with pytest.raises(TypeError, match="Expected"):
            value._make(wrong)
    with pytest.raises((TypeError, ValueError), match="unexpected field names"):
        value._replace(unknown=1)


def test_task_spec_keeps_its_cost_and_decoder():
    spec = copy.copy(TaskSpec.of(JobSpec("embed", cost=7), json.loads))
    assert (spec.cost, spec.decode_result) == (7, json.loads)


def test_codecs_keep_added_fields():
    assert from_fields(*to_fields(Pause(None, "embed", 1, until=9))).until == 9
    packed = _wire.pack_new_jobs([NewJob("embed", b"", 128, None, None, None, cost=7)])
    assert _wire.unpack_new_jobs(packed, JobSpec("")) == [JobSpec("embed", cost=7)]
