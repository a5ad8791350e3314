"""Each third-party package that a module imports is declared by its extra, so that it has a tested minimum version."""

import ast
import runpy
import sys

from tests.checks.import_statements import import_statements
from tests.checks.pages import ROOT

SCRIPT = runpy.run_path(str(ROOT / "scripts" / "lowest_versions.py"))
# The first matching prefix of a module's path gives the extras that it may use.
EXTRAS = {
    "cli/": "cli",
    "client/": "client",
    "wire/": "client",
    "server/mcp/": "mcp",
    "server/": "server",
    "contrib/celery/": "celery,client",
    "contrib/django/": "django",
    "contrib/pydantic_ai/": "pydantic-ai",
    "engines/postgres/": "postgres",
    "postgres/": "postgres",
    "copying/postgres": "postgres",
    "worker/django_connections": "django",
    "tasks/codecs/typed": "typed",
    "tasks/tracing": "otel",
    "workflows/failures": "typed",
    "workflows/values": "typed",
}
# The modules that import asyncpg and PyInstaller load only in programs that already use them.
UNDECLARED = ("telha_queue", "annotationlib", "asyncpg", "PyInstaller")
DISTRIBUTIONS = {
    "django_tasks": "django-tasks",
    "google.protobuf": "protobuf",
    "google.rpc": "googleapis-common-protos",
    "grpc": "grpcio",
    "grpc_health": "grpcio-health-checking",
    "grpc_reflection": "grpcio-reflection",
    "opentelemetry": "opentelemetry-api",
    "pydantic_ai": "pydantic-ai-slim",
    # These are parts of a declared package, which requires a recent version of each.
    "asgiref": "django",
    "billiard": "celery",
    "kombu": "celery",
    "mcp_types": "mcp",
    "pydantic_core": "pydantic",
    "starlette": "fastapi",
    "typing_extensions": "pydantic",
    "vine": "celery",
}


def distributions_imported_by(path):
    # Type checkers bring their own copy of typing_extensions.
    source = path.read_text().replace(
        "if TYPE_CHECKING:\n    from typing_extensions ", "if TYPE_CHECKING:\n    from typing "
    )
    for node in import_statements(source):
        for module in [node.module] if isinstance(node, ast.ImportFrom) else [each.name for each in node.names]:
            package = ".".join(module.split(".")[: 2 if module.startswith("google.") else 1])
            if package not in sys.stdlib_module_names and package not in UNDECLARED:
                yield DISTRIBUTIONS.get(package, package)


def test_imported_packages_are_declared():
    undeclared = {}
    for path in (ROOT / "telha_queue").rglob("*.py"):
        name = path.relative_to(ROOT / "telha_queue").as_posix()
        extras = [f"telha-queue[{extras}]" for prefix, extras in EXTRAS.items() if name.startswith(prefix)]
        if missing := set(distributions_imported_by(path)) - dict(SCRIPT["minimums"](extras[:1])).keys():
            undeclared[name] = missing
    assert undeclared == {}
