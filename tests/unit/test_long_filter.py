"""The representation of long kind filters."""

import zlib

import pytest
from hypothesis import given
from hypothesis import strategies as st

from telha_queue.engines.interface import kind_pairs
from telha_queue.engines.long_filter import MAX_CACHED_FILTERS, bounded_cache, decompress, shortened
from telha_queue.engines.rules.limits import matches_kind
from telha_queue.errors import InvalidArgument

pytestmark = pytest.mark.quick

PADDING = tuple((f"c{number}", True) for number in range(65))
TEXTS = st.text("abé😀", min_size=1, max_size=3)


@given(st.lists(st.tuples(TEXTS, st.booleans())), TEXTS)
def test_search_agrees_with_a_scan(pairs, kind):
    given_pairs = (*pairs, *PADDING)
    long = shortened(given_pairs)
    assert long.matches(kind) == matches_kind(kind, given_pairs)
    assert kind_pairs(decompress(long.compressed)) == long


@pytest.mark.parametrize(
    "data",
    [
        *(b"", b"not compressed", zlib.compress(b"=a")[:-1], zlib.compress(b"=a") + b"more"),
        *map(zlib.compress, (b"", b"a", b"=a\0", b"=\xff", b"=" * 200_000)),
    ],
    ids=range(9),
)
def test_malformed_filter_is_rejected(data):
    with pytest.raises(InvalidArgument, match="malformed"):
        decompress(data)


def test_cache_holds_many_users_of_one_filter_but_few_filters():
    shared = bounded_cache(lambda _: shortened(PADDING), lambda kinds: kinds)
    distinct = bounded_cache(lambda key: shortened((*PADDING, (key.decode(), True))), lambda kinds: kinds)
    for number in range(100):
        shared(b"%d" % number)
        distinct(b"%d" % number)
    assert shared.cache_info().currsize == 100
    assert distinct.cache_info().currsize <= MAX_CACHED_FILTERS + 1
