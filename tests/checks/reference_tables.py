"""Generate the tables of options and routes in docs/reference/ from click and OpenAPI: `make reference`.

Each table follows a comment `<!-- generated: NAME -->`. To change one, edit the help text or the route's docstring.
"""

import re
from collections import defaultdict

import click

from telha_queue.cli.app import telha
from telha_queue.cli.stats import stats
from tests.checks.pages import ROOT, page

BLOCK = re.compile(r"<!-- generated: (.+) -->\n(?:\n(?:\|.*\n)+)?")
COMMON_OPTIONS = ("path", "server", "app", "as_json", "any_scope")
MIN_SHARED_OPTIONS = 3  # fewer are repeated instead of linked
MAX_LISTED_FIELDS = 9  # a route with more has its own section


def markdown_table(headings, rows):
    heading, *lines = (
        "| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |\n" for row in [headings, *rows]
    )
    return heading + "|---" * len(headings) + "|\n" + "".join(lines)


def code_list(names):
    return ", ".join(f"`{name}`" for name in names)


def commands(group=telha, path="telha"):
    """Yield each command with its full name."""
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        if isinstance(command, click.Group):
            yield from commands(command, f"{path} {name}")
        else:
            yield f"{path} {name}", command


def option_rows(command, is_common=False):
    """Yield the flags, usage and description of the command's common options, or of the others."""
    for option in command.params:
        if not isinstance(option, click.Option) or option.hidden or (option.name in COMMON_OPTIONS) != is_common:
            continue
        flags, value = option.opts + option.secondary_opts, ""
        text = re.sub(r"--[a-z-]+|\$[A-Z_]+|\b[a-z]+_[a-z_]+", r"`\g<0>`", option.help)
        if isinstance(option.type, click.Choice) and not option.metavar:
            value, text = " VALUE", f"{text} Values: {code_list(option.type.choices)}."
        elif not option.is_flag:
            value = f" {option.metavar or option.type.name.upper()}"
        if option.show_default and option.default is not None:
            text += f" Default: {code_list(option.default if option.multiple else [option.default])}."
        yield code_list(flags), code_list(flag + value for flag in flags), text + " Required." * option.required


def cli_tables(text):
    """A table may name several commands. It links to an earlier table for the options that it shares with that."""
    options = {name.removeprefix("telha "): [*option_rows(command)] for name, command in commands()}
    first_use, headings = {}, ("Option", "Description")
    common, *blocks = BLOCK.findall(text)
    yield common, markdown_table(headings, [row[1:] for row in option_rows(stats, is_common=True)])
    for block in blocks:
        names, users, shared, rows = block.split(", "), defaultdict(list), defaultdict(list), []
        for name in names:
            for row in options.pop(name):
                users[row].append(name.split()[-1])
        for row, used_by in users.items():
            source = first_use.setdefault(row, names[0])
            if len(used_by) < len(names):
                rows.append((row[1], f"{row[2]} Only for {code_list(used_by)}."))
            elif source == names[0]:
                rows.append(row[1:])
            else:
                shared[source].append(row)
        for source, group in shared.items():
            link = ", ".join(row[0] for row in group), f"As for [`{source}`](#telha-{source.replace(' ', '-')})."
            rows += [link] if len(group) >= MIN_SHARED_OPTIONS else [row[1:] for row in group]
        yield block, markdown_table(headings, rows)
    yield from ((name, "") for name, rows in options.items() if rows)  # reported as missing


def fields(document, operation):
    """Return the schemas of a route's query parameters, or of its body's fields, by name."""
    body = operation.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema", {})
    if reference := body.get("anyOf", [body])[0].get("$ref"):
        return document["components"]["schemas"][reference.rpartition("/")[2]]["properties"]
    return {each["name"]: each["schema"] for each in operation.get("parameters", []) if each["in"] == "query"}


def field_text(schema):
    text = schema.get("description", "")
    if "maximum" in schema:
        text += f" From {schema['minimum']:,.0f} to {schema['maximum']:,.0f}."
    if schema.get("default"):
        text += f" Default: `{str(schema['default']).lower()}`."
    return text.strip()


def http_tables(text):
    from tests.compat.http_api import openapi_document  # needs grpcio, which free-threaded Python lacks

    document, rows = openapi_document(), []
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            request, schemas = f"{method.upper()} {path}", fields(document, operation)
            description, found, permission = operation["description"].rpartition("Requires ")
            assert found, f"the docstring of {request} must end with: Requires `PERMISSION`."
            names = code_list(schemas) if len(schemas) <= MAX_LISTED_FIELDS else "see below"
            rows.append((f"`{request}`", permission.rstrip("."), description.splitlines()[0].strip(), names))
            if request in BLOCK.findall(text):
                described = [(f"`{name}`", field_text(schema)) for name, schema in schemas.items()]
                yield request, markdown_table(("parameter" if method == "get" else "field", "meaning"), described)
    yield "routes", markdown_table(("request", "permission", "description", "query or body"), rows)


PAGES = {"docs/reference/cli.md": cli_tables, "docs/reference/http.md": http_tables}


def regenerated(name):
    """Return the page with current tables."""
    text = page(name)
    tables = dict(PAGES[name](text))
    unmatched = tables.keys() ^ set(BLOCK.findall(text))
    assert not unmatched, f"{name}: add or remove <!-- generated: NAME --> for {sorted(unmatched)}"
    return BLOCK.sub(lambda match: f"<!-- generated: {match[1]} -->\n\n{tables[match[1]]}", text)


if __name__ == "__main__":
    for page_name in PAGES:
        (ROOT / page_name).write_text(regenerated(page_name))
