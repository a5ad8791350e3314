"""Describe the HTTP API, the dashboard's URLs and the MCP tools as one-line facts. See `public_api.py`."""

import json
from tempfile import TemporaryDirectory
from urllib.request import ProxyHandler, build_opener

from telha_queue.server import Server, ServerSettings
from telha_queue.server.pages.site import GET_VIEWS
from telha_queue.testing import memory_queue

BOUNDS = ("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "minLength", "maxLength", "maxItems")


def alternatives(schema, definitions):
    """Yield the schemas of a union, with references resolved."""
    if "$ref" in schema:
        yield from alternatives(definitions[schema["$ref"].rpartition("/")[2]], definitions)
    elif members := schema.get("anyOf") or schema.get("oneOf") or schema.get("allOf"):
        for member in members:
            yield from alternatives(member, definitions)
    else:
        yield schema


def type_facts(path, schema, definitions):
    """The values that a schema allows. An object's type is its model's name, which generated clients use."""
    if "default" in schema:
        yield f"{path} defaults to {json.dumps(schema['default'])}"
    for each in alternatives(schema, definitions):
        bounds = "".join(f", {name} {each[name]:.15g}" for name in BOUNDS if name in each)
        name = each["title"] if "properties" in each else each.get("type", "any")
        for value in map(json.dumps, each["enum"]) if "enum" in each else [name]:
            yield f"{path}: {value}{bounds}"
        for element in each.get("items"), each.get("additionalProperties"):
            if element and element is not True:
                yield from type_facts(f"{path}[]", element, definitions)


def model_facts(path, model, definitions, is_request):
    """A response may gain required fields, but a request may not."""
    if is_request:
        yield f"{path} requires ({', '.join(sorted(model.get('required', ())))})"
    for name, schema in model.get("properties", {}).items():
        yield from type_facts(f"{path}.{name}", schema, definitions)


def referenced_models(node, definitions):
    """Yield the names of the models that a part of a document refers to, directly or not."""
    for name, model in definitions.items():
        if f'/schemas/{name}"' in json.dumps(node):
            yield name
            yield from referenced_models(model, definitions)


def openapi_facts(document):
    definitions, request_bodies = document["components"]["schemas"], []
    for url, methods in document["paths"].items():
        for method, operation in methods.items():
            path, parameters = f"http {method.upper()} {url}", operation.get("parameters", [])
            body = operation.get("requestBody", {})
            request_bodies.append(body)
            required = sorted(each.get("name", "body") for each in (*parameters, body) if each.get("required"))
            yield f"{path} requires ({', '.join(required)})"
            for each in parameters:
                yield from type_facts(f"{path} {each['in']} {each['name']}", each["schema"], definitions)
            successes = {status: each for status, each in operation["responses"].items() if status < "400"}
            for name, part in {"body": body, **successes}.items():
                for content in part.get("content", {}).values():
                    yield from type_facts(f"{path} {name}", content.get("schema", {}), definitions)
    requests = set(referenced_models(request_bodies, definitions))
    for name, model in definitions.items():
        yield from model_facts(f"http model {name}", model, definitions, is_request=name in requests)


def openapi_document():
    with (
        TemporaryDirectory() as directory,
        memory_queue() as queue,
        Server(queue, directory, ServerSettings(http="127.0.0.1:0", grpc=None)) as server,
        build_opener(ProxyHandler({})).open(f"{server.listeners[0].address}/openapi.json") as response,
    ):
        return json.load(response)


def http_facts():
    from telha_queue.server.mcp.tools import TOOLS  # the documentation is built without the mcp extra

    yield from openapi_facts(openapi_document())
    for url, (_, parameters) in GET_VIEWS.items():
        yield f"page {url}"
        yield from (f"page {url} query {name}" for name in parameters)
    for name, tool in TOOLS.items():
        schema = tool.input_model.model_json_schema()
        yield from model_facts(f"mcp {name}", schema, schema.get("$defs", {}), is_request=True)
