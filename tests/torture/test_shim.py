"""The shim injects the requested fault and no other, since the harnesses count on the number of faults."""

import subprocess
import sys

import pytest

from tests.torture import children, shim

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
    child = subprocess.run(
        [sys.executable, "-S", "-c", PROGRAM, root / "file"],
        env=children.environment(fault),
        capture_output=True,
        text=True,
        check=True,
        timeout=children.TIMEOUT_SECS,
    )
    assert (child.stdout.split(), (root / "file").read_bytes()) == (outcomes, content)
