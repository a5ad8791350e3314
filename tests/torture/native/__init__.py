"""The C++ core under sanitizers and libFuzzer."""

from tests.torture.native.sanitizers import CHECKS, COUNTS, KEEPER, RACES  # noqa: F401  # TEMPORARY
from tests.torture.native.sanitizers import build as built  # noqa: F401  # TEMPORARY
