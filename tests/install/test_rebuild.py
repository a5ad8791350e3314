"""An edit rebuilds exactly the extension modules that use the edited file."""

import os
import shutil
from pathlib import Path

import pytest
from setuptools import Distribution

import setup

ROOT = Path(setup.__file__).parent


@pytest.fixture
def rebuild(tmp_path, monkeypatch):
    """rebuild(path): edit a file in a copy of the sources, and return the modules translated and those compiled."""
    shutil.copytree(ROOT / "ext", tmp_path / "ext")
    internal = Path("telha_queue/_internal")
    shutil.copytree(ROOT / internal, tmp_path / internal, ignore=shutil.ignore_patterns("*.so", "__pycache__"))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(setup, "compiles", lambda *_: True)
    monkeypatch.setattr(setup, "rocksdb_options", dict)
    translated, compiled = set(), set()

    def cythonize(extensions, *, build_dir, **_):
        """Stands in for Cython, which takes half a minute, and like it keeps output that is newer than the .pyx."""
        for ext in extensions:
            source = Path(ext.sources[0])
            cpp = Path(build_dir, source).with_suffix(".cpp")
            if not cpp.exists() or cpp.stat().st_mtime < source.stat().st_mtime:
                cpp.parent.mkdir(parents=True, exist_ok=True)
                cpp.touch()
                translated.add(source.stem)
            ext.sources = [str(cpp)]
        return extensions

    class BuildExt(setup.BuildExt):
        def build_extensions(self):
            self.compiler.compile = lambda sources, **_: compiled.add(Path(sources[0]).stem) or []
            self.compiler.link_shared_object = lambda _objects, output, **_: Path(output).touch()
            Path(self.build_lib, internal).mkdir(parents=True, exist_ok=True)
            super().build_extensions()

    def build():
        translated.clear()
        compiled.clear()
        command = BuildExt(Distribution({"ext_modules": [setup.extension(name) for name in setup.MODULES]}))
        command.ensure_finalized()
        command.run()
        return translated, compiled

    def edit_and_build(path):
        for each in tmp_path.rglob("*"):
            os.utime(each, (1000, 1000))
        if path:
            Path(path).touch()
        return build()

    monkeypatch.setattr("Cython.Build.cythonize", cythonize)
    assert build() == (set(setup.MODULES), set(setup.MODULES))
    return edit_and_build


@pytest.mark.parametrize(
    ("path", "translated", "compiled"),
    [
        (None, set(), set()),
        ("ext/_pool.pyx", {"_pool"}, {"_pool"}),
        ("ext/ops/lease.pxd", {"_rocks"}, {"_rocks"}),
        ("ext/storage/crc32c.hpp", set(), {"_rocks"}),
        ("telha_queue/_internal/_keeper.pxd", {"_keeper", "_pool", "_rocks"}, {"_keeper", "_pool", "_rocks"}),
    ],
)
def test_edit_rebuilds_only_the_modules_that_use_the_file(rebuild, path, translated, compiled):
    assert rebuild(path) == (translated, compiled)


@pytest.mark.quick
def test_header_included_by_another_header_rebuilds_all_its_users(rebuild):
    translated, compiled = rebuild("ext/record/msgpack.hpp")
    assert translated == set()
    assert {"_codec", "_postgres", "_rocks", "_wire"} <= compiled
