"""The tables of request fields, cluster settings and limits in docs/reference/api.md."""

import re
from collections.abc import Iterable
from typing import Any, cast

import msgspec

from simpul_server import limits
from simpul_server.catalog import OPERATIONS, READS
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from simpul_server.http.api_document import descriptions
from simpul_server.http.api_document.openapi_schemas import PAYLOAD_BYTES_MAX
from tools.generate import ROOT
from tools.generate.page_parts import table, with_parts

_PAGE = "docs/reference/api.md"
_EXPLAINED_IN = {
    "request_id": "../guide/http.md#retry-safely",
    "subscription": "queue.md#subscriptions",
    "reentrant": "lock.md#re-entrant-holds",
    "max_hold_ms": "lock.md#the-longest-time",
    "metadata": "lock.md#metadata",
    "dead_letter_topic": "queue.md#moving-to-another-topic",
}
"""Pages that explain a field in more detail."""


def api_page() -> str:
    requests = [item.request for item in READS] + [kind for operation in OPERATIONS for kind in operation.requests]
    kinds = descriptions.structs_in(requests)
    _, schemas = msgspec.json.schema_components(requests)
    settings = ((f"`{name}`", f"{item.least}-{item.most}", item.default) for name, item in CLUSTER_SETTINGS.items())
    bounds = ((f"`{name}`", f"{value:.16g}") for name, value in vars(limits).items() if name.isupper())
    parts = {
        "cluster settings": table(("setting", "range", "default"), settings),
        "limits": table(("limit", "value"), bounds),
    }
    for name in re.findall(r"<!-- fields of (\w+) -->", (ROOT / _PAGE).read_text(encoding="utf-8")):
        parts[f"fields of {name}"] = _table(kinds[name], schemas[name])
    return with_parts(_PAGE, parts)


def _table(kind: descriptions.Struct, schema: dict[str, Any]) -> str:
    rows = (_row(kind, name, about, schema.get("required", ())) for name, about in schema["properties"].items())
    return table(("field", "type", "range", "default", "meaning"), rows)


def _row(kind: descriptions.Struct, name: str, about: dict[str, Any], required: Iterable[str]) -> tuple[str, ...]:
    shown = f"[`{name}`]({_EXPLAINED_IN[name]})" if name in _EXPLAINED_IN else f"`{name}`"
    default = "required" if name in required else _in_json(about.get("default"))
    about = next((item for item in about.get("anyOf", ()) if item.get("type") != "null"), about)
    meaning = descriptions.of_field(kind, name, about.get("description", "")).replace("|", "\\|")
    return shown, *_type_and_range(name, about), default, meaning


def _in_json(default: Any) -> str:
    if default in (None, "", (), []):
        return ""
    return f"`{default:g}`" if isinstance(default, float) else f"`{msgspec.json.encode(default).decode()}`"


def _type_and_range(name: str, about: dict[str, Any]) -> tuple[str, str]:  # noqa: PLR0911 - a table
    if "enum" in about:
        return "choice", ", ".join(f"`{word}`" for word in sorted(about["enum"]))
    if "$ref" in about:
        return "object", ""
    kind = cast("str | None", about.get("type"))
    if kind is None:
        return "JSON", f"up to {PAYLOAD_BYTES_MAX[name]} bytes"
    if kind == "boolean":
        return kind, ""
    if kind == "array":
        return "list", f"{about.get('minItems', 0)}-{about['maxItems']} items"
    if name == "tokens":
        return "object", "one for each lock"
    if kind == "object":
        return "object", f"up to {about['maxProperties']} texts" if "maxProperties" in about else ""
    if kind == "string":
        what, unit = ("name", "bytes") if about["maxLength"] == limits.NAME_BYTES_MAX else ("text", "characters")
        return what, f"{about.get('minLength', 0)}-{about['maxLength']} {unit}"
    return kind, f"{about['minimum']}-{int(about['maximum'])}"
