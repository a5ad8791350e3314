"""scripts/check_nogil.py detects Python API use in nogil code. `make lint` runs the script on ext/."""

import importlib.util
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]

spec = importlib.util.spec_from_file_location("check_nogil", ROOT / "scripts" / "check_nogil.py")
assert spec is not None
assert spec.loader is not None
check_nogil = importlib.util.module_from_spec(spec)
spec.loader.exec_module(check_nogil)

CLEAN_PXD = """
from libc.stdint cimport uint64_t

cdef inline uint64_t halve(
    uint64_t value,  # any
) noexcept nogil:
    return value // 2 + value % 7
"""
CLEAN_PYX = """
from maths cimport halve

cdef class Box:
    cdef int twice(self, int value) noexcept nogil:
        return 2 * value

    def run(self, int value):
        cdef int result
        with nogil:
            result = self.twice(value) + <int> halve(7)
        return result
"""
THROWING = """
cdef extern from *:
    '''
    inline int may_throw(int value) { return value; }
    '''
    int may_throw(int value) except + nogil
"""


@pytest.fixture
def check(tmp_path):
    def run(pyx: str, pxd: str = CLEAN_PXD) -> str:
        (tmp_path / "maths.pxd").write_text(pxd)
        (tmp_path / "_planted.pyx").write_text(pyx)
        return "\n".join(map(str, check_nogil.check(tmp_path)))

    return run


def test_clean_code_passes(check):
    assert check(CLEAN_PYX) == ""


def test_detects_throwing_call_in_inline_function(check):
    pxd = CLEAN_PXD.replace("value // 2 + value % 7", "may_throw(1)").replace("cdef inline", THROWING + "\ncdef inline")
    assert "maths.pxd:11 halve: the nogil function uses" in check(CLEAN_PYX, pxd)


def test_detects_throwing_call_in_method(check):
    found = check(THROWING + CLEAN_PYX.replace("2 * value", "may_throw(value)"))
    assert "twice: the nogil function uses" in found
    assert "__Pyx_WriteUnraisable" in found


def test_detects_throwing_call_in_cpp_method(check):
    thrower = "\ncdef cppclass Thrower:\n    int run(int value) noexcept nogil:\n        return may_throw(value)\n"
    pyx = CLEAN_PYX.replace("        cdef int result", "        cdef int result\n        cdef Thrower thrower")
    found = check(THROWING + thrower + pyx.replace("self.twice(value)", "thrower.run(value)"))
    assert "run: the nogil function uses" in found


def test_detects_throwing_call_in_nogil_block(check):
    found = check(THROWING + CLEAN_PYX.replace("self.twice(value)", "self.twice(may_throw(value))"))
    assert "_planted.pyx:16: the `with nogil:` block uses" in found


def test_detects_gil_acquisition_in_nogil_block(check):
    taken = "with nogil:\n            with gil:\n                print(1)"
    assert "the `with nogil:` block uses" in check(CLEAN_PYX.replace("with nogil:", taken))


def test_detects_checked_division(check):
    checked = CLEAN_PYX.replace("2 * value", "2 // value").replace(
        "    cdef int twice", "    @cdivision(False)\n    cdef int twice"
    )
    assert "twice: the nogil function uses" in check("from cython cimport cdivision\n" + checked)


def test_reports_missing_exception_clause(check):
    pyx = CLEAN_PYX.replace("cdef class Box:", "cdef void touch() nogil:\n    pass\n\ncdef class Box:")
    assert "performance hint" in check(pyx.replace("            result =", "            touch()\n            result ="))


def test_detects_unused_file(check):
    pyx = CLEAN_PYX.replace(" + <int> halve(7)", "").replace("from maths cimport halve", "")
    assert "halve: is in no generated C++" in check(pyx)


def test_checks_files_in_subfolders(check, tmp_path):
    pxd = CLEAN_PXD.replace("value // 2 + value % 7", "may_throw(1)").replace("cdef inline", THROWING + "\ncdef inline")
    (tmp_path / "layer").mkdir()
    (tmp_path / "layer" / "nested.pxd").write_text(pxd)
    pyx = CLEAN_PYX.replace("from maths", "from layer.nested")
    assert "nested.pxd:11 halve: the nogil function uses" in check(pyx, "")


@pytest.mark.quick
def test_rejects_folder_without_modules(tmp_path):
    assert "no .pyx file" in str(check_nogil.check(tmp_path)[0])
