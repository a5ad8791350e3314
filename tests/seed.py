"""The suite's random seed: TELHA_SEED if set, otherwise a random value that is exported to subprocesses.

Also disables Hypothesis deadlines so that tests do not fail on a busy machine.
"""

from __future__ import annotations

import os
import random

from hypothesis import HealthCheck, settings

VARIABLE = "TELHA_SEED"
SEED = int(os.environ.get(VARIABLE) or random.SystemRandom().randrange(1, 2**32))
SEED_SETTING = f"{VARIABLE}={SEED}"
os.environ[VARIABLE] = str(SEED)

# Hypothesis derandomizes when CI is set, which would override --hypothesis-seed.
settings.register_profile("no_deadline", deadline=None, derandomize=False, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("no_deadline")
