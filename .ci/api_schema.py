#!/usr/bin/env python3
"""Generates api_schema.c from openapi.yaml: one C table for each schema that has `x-table`.

The output is committed, so that `make` needs no Python. The tables check types, `enum`, `required`
and upper bounds. Integers are never negative, and any other minimum is left to the handler.
"""
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

ROOT = Path(__file__).resolve().parent.parent
HEAD = """/*
 * api_schema.c: generated from docs/spec/openapi.yaml by `make api-schema`. Do not edit.
 */
#include "tally-server/hosted/election/api/api_schema.h"

#include "common/table/limit.h"
#include "tally-server/officer/register/postal.h"
"""
BOUNDS = {"string": "maxLength", "array": "maxItems", "integer": "maximum"}
COLUMNS = 96   # after one tab
DEPTH_MAX = 8   # as in api_validate.c
# These bounds protect arrays in C, so the compiler compares them with the arrays' sizes.
CAPACITIES = {
    "/questions": "LIMIT_CONTESTS", "/questions/#/options": "LIMIT_OPTIONS",
    "/winners": "LIMIT_OPTIONS", "/key/people": "ONLINE_TRUSTEES_MAX",
    "/key/partners": "OFFER_SERVERS_MAX - 1", "/name_columns": "COLUMNS_PARTS",
    "/postal_columns": "POSTAL_COLUMNS_MAX", "/columns/email": "TABLE_COLUMNS_MAX - 1",
}
Key = tuple[str, dict[str, Any]]   # a path and its schema


def walk(spec: Any, path: str, schema: Any) -> Iterator[Key]:
    while "$ref" in schema:
        schema = spec["components"]["schemas"][schema["$ref"].split("/")[-1]]
    if path.count("/") >= DEPTH_MAX:
        sys.exit(f"openapi.yaml: {path} is nested too deeply")
    yield path, schema
    for name, member in schema.get("properties", {}).items():
        yield from walk(spec, f"{path}/{name}", member)
    if "items" in schema:
        yield from walk(spec, f"{path}/#", schema["items"])


def type_of(schema: Any) -> str:
    return str(schema["type"][0] if isinstance(schema["type"], list) else schema["type"])


def bound(path: str, schema: Any) -> int:
    kind = type_of(schema)
    default = 2**32 - 1 if kind == "integer" else 64 if "enum" in schema else None
    if (value := schema.get(BOUNDS[kind], default) if kind in BOUNDS else 0) is None:
        sys.exit(f"openapi.yaml: {path} needs {BOUNDS[kind]}")
    return int(value)


def row(path: str, schema: Any) -> str:
    fields = [f'"{path}"', "JSON_" + type_of(schema).replace("boolean", "true").upper(),
              f".max = {bound(path, schema)}"]
    words = [word for word in schema.get("x-rule-or", schema.get("enum", [])) if word is not None]
    if "null" in schema["type"]:
        fields.append(".may_be_null = true")
    if "x-rule-or" in schema:
        fields.append(".may_be_rule = true")
    if words and path != "/order":   # the table of orders has these names
        fields.append(f'.words = "|{"|".join(words)}|"')
    if "required" in schema:
        fields.append('.needs = ARGV("' + '", "'.join(schema["required"]) + '")')
    start, end = "{ " + ", ".join(fields[:-1]) + ",", fields[-1] + " },"
    return f"\t{start} {end}\n" if len(start + end) < COLUMNS else f"\t{start}\n\t  {end}\n"


def query_keys(spec: Any) -> list[Key]:
    """The string parameters of the routes of an election."""
    found = dict(key for path, item in spec["paths"].items() if "{id}" in path
                 for method, operation in item.items() if method != "parameters"
                 for p in operation.get("parameters", []) if p.get("in") == "query"
                 for key in walk(spec, p["name"], p["schema"]))
    return [key for key in found.items() if type_of(key[1]) == "string"]


def generate(spec: Any) -> str:
    tables = {schema["x-table"]: list(walk(spec, "", schema))
              for schema in spec["components"]["schemas"].values() if "x-table" in schema}
    text = HEAD
    for name, keys in {**tables, "API_QUERY_KEYS": query_keys(spec)}.items():
        text += f"\nconst struct api_key {name}[] = {{\n"
        text += "".join(row(*key) for key in keys) + "\t{ .path = NULL }\n};\n"
        text += "".join(f'_Static_assert({bound(path, schema)} <= {CAPACITIES[path]}, "{path}");\n'
                        for path, schema in keys if path in CAPACITIES)
    return text


if __name__ == "__main__":
    SPEC = yaml.load((ROOT / "docs/spec/openapi.yaml").read_bytes(),
                     getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    source = ROOT / "tally-server/hosted/election/api/api_schema.c"
    source.write_text(generate(SPEC), encoding="utf-8")
