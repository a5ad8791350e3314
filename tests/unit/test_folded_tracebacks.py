"""Which frames of an error operators see at first."""

import pytest

from telha_queue.render.tracebacks import folded

pytestmark = pytest.mark.quick

PACKAGES = "/srv/.venv/lib/python3.12/site-packages"


def frame(path):
    return f'  File "{path}", line 3, in run\n    call()\n    ^^^^^^'


def test_runs_of_library_frames_are_counted():
    own, library = frame("/srv/shop.py"), frame(f"{PACKAGES}/httpx/_client.py")
    repeated = "  [Previous line repeated 9 more times]"
    lines = ["Timeout: late", "    an indented note", own, library, repeated, frame("/usr/lib/python3.12/ssl.py"), own]
    lines += ["Caused by OSError: no", "...ient.py, line 3", "    call()", library]
    assert folded("\n".join(lines)).split("\n") == [
        *"\n".join(lines[:3]).split("\n"),
        "  … 2 frames in httpx, ssl",
        *own.split("\n"),
        "Caused by OSError: no",
        "  … 2 frames in httpx",
    ]


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("/usr/lib/python3/dist-packages/six.py", "six"),
        ("/src/telha_queue/workflows/flow.py", "telha_queue"),
        ("/opt/lib/python3.14t/asyncio/tasks.py", "asyncio"),
        (r"C:\Python312\Lib\site-packages\httpx\_api.py", "httpx"),
        (r"C:\Python312\Lib\json\decoder.py", "json"),
        ("<frozen importlib._bootstrap>", "importlib"),
    ],
)
def test_libraries_are_known_by_their_paths(path, name):
    assert folded(f"{frame('shop.py')}\n{frame(path)}") == f"{frame('shop.py')}\n  … 1 frame in {name}"


def test_installed_handler_is_not_a_library():
    own = frame(f"{PACKAGES}/shop/tasks.py")
    assert folded(f"No\n{own}\n{frame(f'{PACKAGES}/httpx/a.py')}\n{own}") == f"No\n{own}\n  … 1 frame in httpx\n{own}"


@pytest.mark.parametrize("error", ["", "no\r\n", "...and more\n    text", f"No\n...cut\n{frame('shop.py')}\n"])
def test_error_without_library_frames_is_unchanged(error):
    assert folded(error) == error
