"""Runs before a frozen program's own code, so that its executable can also serve as a queue's owner."""

import sys

vars(sys)["_telha_bootstrap_flag"] = "--telha-bootstrap"  # read by `python_command`

if sys.argv[1:2] == ["--telha-bootstrap"]:
    from telha_queue.shared._bootstrap import main

    main(sys.argv[2:])
    sys.exit()
if sys.argv[1:] == ["-ISc", ""]:  # the empty program that creates a task's process group
    sys.exit()
