"""QueueConfig is validated however it is constructed, and is immutable."""

from __future__ import annotations

import copy
import inspect
import pickle
import pydoc

import pytest

from telha_queue.config import MAX_SECS, SETTING_NAMES, QueueConfig
from telha_queue.errors import ConfigError

pytestmark = pytest.mark.quick

HUGE = 10**5000
BACKOFF_BASES = "backoff_base_secs_by_kind"
NUMERIC_FIELDS = [field for field in SETTING_NAMES if field not in (BACKOFF_BASES, "durability", "fairness")]


class DeceptiveStr(str):
    """A str subclass that overrides the methods that validation might rely on."""

    def __hash__(self):
        return 0

    def __eq__(self, other):
        return True

    def isprintable(self):
        return True

    def encode(self, *_):
        return b"x"


@pytest.mark.parametrize("field", NUMERIC_FIELDS)
def test_numeric_fields_reject_unprintably_large_int(field):
    for bad in (HUGE, -HUGE):
        with pytest.raises(ConfigError, match=f"{field} must be an? .* not an int of {HUGE.bit_length()} bits"):
            QueueConfig(**{field: bad})
        with pytest.raises(ConfigError, match=field):
            QueueConfig.from_env({f"TELHA_JOBS_{field.upper()}": "9" * 5000})


def test_non_numeric_fields_reject_unprintably_large_int():
    for settings in (
        {"durability": HUGE},
        {BACKOFF_BASES: HUGE},
        {BACKOFF_BASES: {"k": HUGE}},
        {BACKOFF_BASES: {HUGE: 1}},
    ):
        with pytest.raises(ConfigError):
            QueueConfig(**settings)


def test_purge_age_must_exceed_archive_age_or_be_zero():
    for archive, purge in ((0, 1), (5, 0), (5, 5.5), (MAX_SECS - 1, MAX_SECS)):
        assert QueueConfig(archive_after_secs=archive, purge_after_secs=purge).purge_after_secs == purge
    for archive, purge in ((5, 5), (5, 4.5)):
        with pytest.raises(ConfigError, match=rf"0 or greater than archive_after_secs \({archive}\), not"):
            QueueConfig(archive_after_secs=archive, purge_after_secs=purge)
    assert QueueConfig.from_env({"TELHA_JOBS_ARCHIVE_AFTER_SECS": "7.5"}).archive_after_secs == 7.5


def test_idempotency_period_must_not_exceed_purge_age():
    assert QueueConfig(idempotency_secs=60, purge_after_secs=60).idempotency_secs == 60
    assert QueueConfig(idempotency_secs=60, archive_after_secs=1).purge_after_secs == 0
    with pytest.raises(ConfigError, match=r"idempotency_secs must be at most purge_after_secs \(59\), "):
        QueueConfig(idempotency_secs=60, purge_after_secs=59)


def test_completed_age_lies_between_the_key_lifetime_and_the_purge_age():
    for others in {}, {"purge_after_secs": 60, "idempotency_secs": 60}, {"archive_after_secs": 100}:
        assert QueueConfig(purge_completed_after_secs=60, **others).purge_completed_after_secs == 60
    with pytest.raises(ConfigError, match=r"purge_completed_after_secs must be at most purge_after_secs \(59\), "):
        QueueConfig(purge_completed_after_secs=60, purge_after_secs=59)
    with pytest.raises(ConfigError, match=r"idempotency_secs must be at most purge_completed_after_secs \(60\), "):
        QueueConfig(purge_completed_after_secs=60, idempotency_secs=61)


def test_last_setting_survives_copies():
    config = QueueConfig.from_env({"TELHA_JOBS_PURGE_COMPLETED_AFTER_SECS": "1h"})
    assert QueueConfig(*config) == config
    assert config != QueueConfig()
    assert [copy.deepcopy(config), config._make(config), config._replace(), config.replace()] == [config] * 4
    with pytest.raises(ConfigError):
        config._replace(purge_completed_after_secs=-1)


def test_make_accepts_the_values_of_asdict():
    config = QueueConfig(max_attempts=3)
    assert QueueConfig._make(config._asdict().values()) == config


def test_config_survives_pickling():
    config = QueueConfig(purge_completed_after_secs=60)
    assert pickle.loads(pickle.dumps(config)) == config


def test_config_error_truncates_long_value():
    with pytest.raises(ConfigError) as caught:
        QueueConfig.from_env({"TELHA_JOBS_MAX_ATTEMPTS": "x" * 10_000})
    assert len(str(caught.value)) < 200


def test_replace_and_make_validate():
    config = QueueConfig(max_attempts=3)
    assert config._replace(max_attempts=4) == config.replace(max_attempts=4) == QueueConfig(max_attempts=4)
    assert QueueConfig._make(config) == config
    for build in (
        lambda: config._replace(max_attempts=0),
        lambda: config.replace(max_attempts=0),
        lambda: config._replace(backoff_base_secs_by_kind={"": 1}),
        lambda: QueueConfig._make([*config[:2], 0, *config[3:]]),
        lambda: QueueConfig._make([*config, 1]),
    ):
        with pytest.raises(ConfigError):
            build()


@pytest.mark.parametrize("kind", ["", "a\0b", "\ud800", "\x1b[2J", "k" * 129, "ä" * 65, b"embed", 7, None])
def test_backoff_bases_reject_invalid_kind(kind):
    for argument in (kind, DeceptiveStr(kind)) if isinstance(kind, str) else (kind,):
        with pytest.raises(ConfigError, match=BACKOFF_BASES):
            QueueConfig(backoff_base_secs_by_kind={argument: 1})


@pytest.mark.parametrize("base", [-1, MAX_SECS + 1, 1.5, True, "1", None])
def test_backoff_bases_reject_invalid_seconds(base):
    with pytest.raises(ConfigError, match="embed"):
        QueueConfig(backoff_base_secs_by_kind={"embed": base})


def test_backoff_bases_are_copied_and_immutable():
    argument = {"embed": 1, DeceptiveStr("ocr"): 2}
    config = QueueConfig(backoff_base_secs_by_kind=argument)
    argument["embed"] = "later"
    argument.clear()
    stored = config.backoff_base_secs_by_kind
    assert dict(stored) == {"embed": 1, "ocr": 2}
    assert {type(kind) for kind in stored} == {str}
    with pytest.raises(TypeError):
        stored["embed"] = 3
    assert config.replace(max_attempts=1).backoff_base_secs_by_kind == stored


def test_durability_must_be_known_level():
    assert type(QueueConfig(durability=str.__new__(DeceptiveStr, "os")).durability) is str
    for bad in (DeceptiveStr("fast"), "", None, 0):
        with pytest.raises(ConfigError):
            QueueConfig(durability=bad)


@pytest.mark.parametrize("config", [QueueConfig(), QueueConfig(max_attempts=3, backoff_base_secs_by_kind={"ocr": 2})])
def test_config_survives_copy_and_pickle(config):
    pickled = [pickle.loads(pickle.dumps(config, protocol)) for protocol in range(pickle.HIGHEST_PROTOCOL + 1)]
    for other in (copy.copy(config), copy.deepcopy(config), *pickled):
        assert (type(other), other) == (QueueConfig, config)


def test_help_lists_every_setting_with_its_default():
    signature = inspect.signature(QueueConfig)
    assert {name: parameter.default for name, parameter in signature.parameters.items()} == QueueConfig()._asdict()
    text = pydoc.plain(pydoc.render_doc(QueueConfig))
    assert "lease_ttl_secs=300" in text
    assert [field for field in SETTING_NAMES if f"{field}: " not in QueueConfig.__doc__] == []


def test_fairness_is_validated():
    assert QueueConfig.from_env({"TELHA_JOBS_FAIRNESS": "Fair"}).fairness == "fair"
    with pytest.raises(ConfigError, match="fairness must be one of priority, fair, not 'random'"):
        QueueConfig(fairness="random")
