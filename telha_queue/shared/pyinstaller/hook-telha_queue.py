"""Lists what PyInstaller cannot find: data files, and modules that are imported by name or by compiled code."""  # noqa: N999

from PyInstaller.utils import hooks  # type: ignore[import-untyped, unused-ignore]

# These would add web frameworks to every program.
_OMITTED = ("cli", "contrib.celery", "contrib.django", "doctor", "server", "shared.pyinstaller")

datas = hooks.collect_data_files("telha_queue", excludes=["**/*.pyi"])
hiddenimports = hooks.collect_submodules(
    "telha_queue", lambda name: not any(f"{name}.".startswith(f"telha_queue.{part}.") for part in _OMITTED), "ignore"
)
