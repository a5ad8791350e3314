"""Rejects a missing or unsupported pydantic-ai on import, before a name that it lacks causes an obscure error."""

from __future__ import annotations

import re

from telha_queue._internal.extras import MissingExtra, import_extra, install_command

_EXTRA = "pydantic-ai"
_OLDEST, _TOO_NEW = (2, 85), (3, 0)


def _require_supported(version: str) -> None:
    if not _OLDEST <= tuple(map(int, re.findall("[0-9]+", version)[:2])) < _TOO_NEW:
        raise MissingExtra(
            f"TelhaDurability requires pydantic-ai {_OLDEST[0]}.{_OLDEST[1]} or a later {_OLDEST[0]}.x, "
            f"not {version}: {install_command(_EXTRA)}"
        )


_require_supported(getattr(import_extra("pydantic_ai", _EXTRA), "__version__", "an unknown version"))
