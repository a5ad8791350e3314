"""What `import telha_queue` loads, and the old import paths that it keeps working."""

import pickle
import subprocess
import sys

import pytest

from telha_queue.errors import StoreClosed

pytestmark = pytest.mark.quick


def run_python(program: str) -> str:
    return subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout


def test_import_loads_no_third_party_package_or_rocksdb():
    # Ignore modules loaded at interpreter startup (by .pth files, for example) and Cython's file-less runtime modules.
    # On Python 3.15, `traceback` imports a module that `sys.stdlib_module_names` lacks.
    loaded = run_python(
        "import sys, traceback; before = set(sys.modules); import telha_queue;"
        "print(*(name for name in set(sys.modules) - before if sys.modules[name].__dict__.get('__spec__')))"
    ).split()
    assert {name.partition(".")[0] for name in loaded} - sys.stdlib_module_names == {"telha_queue"}
    assert "telha_queue._internal._codec" in loaded
    assert "telha_queue._internal._rocks" not in loaded


def test_error_pickled_by_an_earlier_release_loads():
    error = pickle.loads(b"ctelha_queue.errors\n_made_again\n(ctelha_queue.errors\nStoreClosed\n(Vclosed\nttR.")
    assert (type(error), str(error)) == (StoreClosed, "closed")


def test_task_reader_is_imported_on_first_use_and_needs_no_framework():
    output = run_python(
        "import sys; sys.modules['celery'] = sys.modules['kombu'] = None;"
        "from telha_queue import Scope; from telha_queue.search import JobFilter;"
        "from telha_queue.testing import memory_queue; queue = memory_queue();"
        """queue.enqueue(Scope.SYSTEM, 'a', b'{"body":1,"properties":1,"headers":{"task":"add","argsrepr":"(1,)"}}');"""
        "print('telha_queue.contrib' in sys.modules, len(queue.search(JobFilter(text='add(1)')).jobs))"
    )
    assert output == "False 1\n"
