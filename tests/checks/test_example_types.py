"""The Python examples in the README and docs pass mypy and pyright."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.checks.pages import ROOT
from tests.checks.test_examples import EXAMPLE, PAGES, README, lacks_package

OPTIONS = {
    "mypy": ["--check-untyped-defs", "--disable-error-code=import-untyped", "--follow-imports=silent"],
    "pyright": ["--pythonpath", sys.executable],
}


@pytest.mark.timeout(300)
@pytest.mark.parametrize("checker", OPTIONS)
def test_examples_pass(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker, reason="install the typecheck extra")
    for path, text in {ROOT / "README.md": README, **PAGES}.items():
        for number, example in enumerate(EXAMPLE.finditer(text), 1):
            if lacks_package(example[1]):
                continue
            padding = "\n" * text.count("\n", 0, example.start(1))  # errors then have the page's line numbers
            (tmp_path / f"{path.parent.name}_{path.stem}_{number}.py").write_text(padding + example[1])
    result = subprocess.run(
        [sys.executable, "-m", checker, *OPTIONS[checker], "."],
        cwd=tmp_path,
        env=os.environ | {"PYTHONPATH": str(ROOT), "PYRIGHT_PYTHON_IGNORE_WARNINGS": "1"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr
