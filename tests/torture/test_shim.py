"""The shim injects the requested fault and no other, since the harnesses count on the number of faults."""

import pytest

from tests.torture import children, shim
from tests.torture.programs import run_python

PROGRAM = """
import errno, os, sys

file = os.open(sys.argv[1], os.O_WRONLY | os.O_CREAT)
for call in (lambda: os.write(file, b"data"), lambda: os.fsync(file)) * 2:
    try:
        print(call())
    except OSError as error:
        print(errno.errorcode[error.errno])
"""


@pytest.mark.parametrize(
    ("call", "outcomes", "content"),
    [
        ("write", ["ENOSPC", "None", "4", "None"], b"dadata"),
        ("sync", ["4", "ENOSPC", "4", "None"], b"datadata"),
    ],
)
def test_full_disk_tears_only_a_write_that_fails(tmp_path, call, outcomes, content):
    if shim.compiler() is None:
        pytest.skip("no C compiler")
    (root := tmp_path / "root").mkdir()
    fault = shim.Shim(tmp_path, root).environment(at=2, action="ENOSPC", call=call)  # call 1 opens the file
    code, out, errors = run_python(["-S", "-c", PROGRAM, root / "file"], children.TIMEOUT_SECS, extra_env=fault)
    assert code == 0, errors
    assert (out.split(), (root / "file").read_bytes()) == (outcomes, content)
