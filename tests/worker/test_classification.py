"""An exception's delay, and the order of the error rules and an adapter's advice."""

import pytest

from telha_queue.tasks.retry_classification import advise, classify_exception
from telha_queue.worker import ErrorRules, Permanent, Released, Retry, Throttled

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("error_class", "delay_secs"), [(Released, 172_800), (Retry, 172_800), (Throttled, 86_400)])
def test_any_number_is_a_delay(error_class, delay_secs):
    assert classify_exception(error_class(172_800), ErrorRules()).delay_secs == delay_secs


class RunTimedOut(TimeoutError):
    pass


@pytest.mark.parametrize(
    ("advice", "rules", "is_retried"),
    [
        (Permanent, ErrorRules(), False),
        (Permanent, ErrorRules().extended(transient=(KeyError, Exception)), False),
        (Permanent, ErrorRules().extended(transient=(TimeoutError,)), True),
        (Permanent, ErrorRules(transient=(OSError,)), True),
        (Permanent, ErrorRules().extended(transient_texts=("Timed out",)), True),
        (Retry, ErrorRules(permanent=(Exception,), unknown="dead"), True),
        (Retry, ErrorRules(permanent=(OSError,)), False),
    ],
)
def test_own_rules_come_before_advice_and_default_rules_after(advice, rules, is_retried):
    advise(error := RunTimedOut("the run has timed out"), advice())
    assert classify_exception(error, rules).retryable is is_retried
