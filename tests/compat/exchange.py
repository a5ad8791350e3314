"""One step of passing a queue between builds: `python -m tests.compat.exchange DIRECTORY system|bundled`.

The first step creates the queue. Each step verifies what the previous one wrote, then adds SST files and WAL records.
"""

import json
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from telha_queue import Queue, build_info
from telha_queue.testing import ManualClock
from tests.compat.stored_queue import ACME, CONFIG, LARGE, contents, record, start


def verify_and_extend(target):
    expected = json.loads((target / "contents.json").read_text())
    fields = list(expected["job running"])
    with Queue.open(target / "queue", CONFIG, ManualClock(expected["clock"]), create=False) as queue:
        assert contents(queue, fields) == expected
        assert not queue.fsck().findings
        for number in range(len(expected), len(expected) + 4):  # enough to overflow the memtable
            queue.complete(start(queue, f"completed {number}", payload=LARGE * 100), result=LARGE)
        queue.enqueue(ACME, f"pending {len(expected)}", LARGE)
        (target / "contents.json").write_text(json.dumps(contents(queue, fields)))


if __name__ == "__main__":
    target, mode = Path(sys.argv[1]), sys.argv[2]
    assert build_info()["rocksdb_mode"] == mode, build_info()
    if not target.exists():
        with TemporaryDirectory() as scratch:
            record(target, Path(scratch))
    verify_and_extend(target)
