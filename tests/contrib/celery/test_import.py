"""What an application must import, and what is imported for it."""

import subprocess
import sys

import pytest


def test_settings_alone_select_the_queue():
    program = """if True:
        import sys, celery
        celery.Celery(broker="memory://", backend="cache+memory://").send_task("add")
        assert "telha_queue" not in sys.modules
        assert celery.Celery(broker="telha:///unused").connection().transport.driver_type == "telha"
    """
    subprocess.run([sys.executable, "-c", program], check=True)


@pytest.mark.parametrize("first_use", ["backend", "connection().transport"])
def test_a_forked_publisher_has_nothing_left_to_import(broker, first_use):
    program = f"""if True:
        import sys, celery
        app = celery.Celery(broker=sys.argv[1], backend=sys.argv[1])
        app.{first_use}
        loaded = {{*sys.modules, "telha_queue.contrib.celery.backend", "telha_queue.contrib.celery.chords"}}
        app.send_task("add")
        assert not (late := [name for name in sys.modules.keys() - loaded if name.startswith("telha_queue")]), late
    """
    subprocess.run([sys.executable, "-c", program, broker.url], check=True)


@pytest.mark.quick
def test_error_gives_the_install_command():
    program = "import sys; sys.modules['celery'] = None; import telha_queue.contrib.celery"
    process = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False)
    last_line = process.stderr.splitlines()[-1]
    assert "ConfigError: Celery dependencies are missing" in last_line
    assert "pip install" in last_line
