"""The generated tables of options and routes are current."""

import pytest

from tests.checks.pages import page
from tests.checks.reference_tables import PAGES, regenerated

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("name", PAGES)
def test_page_is_current(name):
    assert page(name) == regenerated(name), "run make reference"
