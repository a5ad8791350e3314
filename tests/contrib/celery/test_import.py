"""Importing the package without Celery."""

import subprocess
import sys


def test_error_gives_the_install_command():
    program = "import sys; sys.modules['celery'] = None; import telha_queue.contrib.celery"
    process = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    last_line = process.stderr.splitlines()[-1]
    assert "ConfigError: Celery dependencies are missing" in last_line
    assert "pip install" in last_line
