"""The tables of request fields, cluster settings and limits in docs/reference/api.md."""

import re
from collections.abc import Iterable
from statistics import mode
from typing import Any, cast

import msgspec

from simpul_server import limits
from simpul_server.catalog import OPERATIONS, READS
from simpul_server.decisions.replicated.commands import CLUSTER_SETTINGS
from simpul_server.http.api_document import descriptions
from simpul_server.http.api_document.openapi_schemas import PAYLOAD_BYTES_MAX
from tools.generate import ROOT
from tools.generate.endpoints import PAGE, endpoint_table, with_sections
from tools.generate.page_parts import replace_parts, table

_EXPLAINED_IN = {
    "request_id": "../guide/http.md#retry-safely",
    "subscription": "queue.md#subscriptions",
    "reentrant": "lock.md#re-entrant-holds",
    "max_hold_ms": "lock.md#the-longest-time",
    "metadata": "lock.md#metadata",
    "dead_letter_topic": "queue.md#moving-to-another-topic",
}
"""Pages that explain a field in more detail."""
_COMMON_FIELDS = ("topic", "subscription", "request_id")
"""Their usual row is shown once. A request in which one of them differs keeps its own row."""
_COMMON_LINK = "[Common fields](#common-fields)"
_COLUMNS = ("field", "type", "range", "default", "meaning")
_TABLE = r"(?:\|.*\n)+"
_PART = re.compile(rf"{re.escape(_COMMON_LINK)}.*\n(?:\n{_TABLE})?|{_TABLE}")

Rows = dict[str, tuple[str, ...]]
"""The cells of a table, by the name of the field."""


def api_page() -> str:
    text = with_sections((ROOT / PAGE).read_text(encoding="utf-8"))
    requests = [item.request for item in READS] + [kind for operation in OPERATIONS for kind in operation.requests]
    kinds = descriptions.structs_in(requests)
    _, schemas = msgspec.json.schema_components(requests)
    settings = ((f"`{name}`", f"{item.least}-{item.most}", item.default) for name, item in CLUSTER_SETTINGS.items())
    bounds = ((f"`{name}`", f"{value:.16g}") for name, value in vars(limits).items() if name.isupper())
    parts = {
        "endpoints": endpoint_table(text),
        "cluster settings": table(("setting", "range", "default"), settings),
        "limits": table(("limit", "value"), bounds),
    }
    shown = re.findall(r"<!-- fields of (\w+) -->", text)
    if unknown := sorted(set(shown) - kinds.keys()):
        raise SystemExit(f"No request has the types {unknown}. Correct their comments `fields of` in {PAGE}.")
    tables = {name: _rows(kinds[name], schemas[name]) for name in shown}
    for field in tables["OutgoingMessage"]:  # the page links to that table
        del tables["PublishMessage"][field]
    common = {field: mode(rows[field] for rows in tables.values() if field in rows) for field in _COMMON_FIELDS}
    parts["common fields"] = table(_COLUMNS, common.values())
    for name, rows in tables.items():
        parts[f"fields of {name}"] = _fields(rows, common)
    return replace_parts(text, PAGE, parts, _PART)


def _fields(rows: Rows, common: Rows) -> str:
    """A line that names the request's common fields, and a table of the others."""
    shared = [f"`{name}`" for name, row in common.items() if rows.get(name) == row]
    own = [row for name, row in rows.items() if common.get(name) != row]
    if not shared:
        return table(_COLUMNS, own)
    line = f"{_COMMON_LINK}: {', '.join(shared)}.\n"
    return f"{line}\n{table(_COLUMNS, own)}" if own else line


def _rows(kind: descriptions.Struct, schema: dict[str, Any]) -> Rows:
    return {name: _row(kind, name, about, schema.get("required", ())) for name, about in schema["properties"].items()}


def _row(kind: descriptions.Struct, name: str, about: dict[str, Any], required: Iterable[str]) -> tuple[str, ...]:
    shown = f"[`{name}`]({_EXPLAINED_IN[name]})" if name in _EXPLAINED_IN else f"`{name}`"
    default = "required" if name in required else _in_json(about.get("default"))
    about = next((item for item in about.get("anyOf", ()) if item.get("type") != "null"), about)
    meaning = descriptions.of_field(kind, name, about.get("description", "")).replace("|", "\\|")
    try:
        type_name, bounds = _type_and_range(name, about)
    except KeyError as error:
        raise SystemExit(
            f"{kind.__name__}.{name} has no bounds. Give it a bounded type, such as one from the `fields.py` of its "
            "package. List a JSON field in PAYLOAD_BYTES_MAX of http/api_document/openapi_schemas.py."
        ) from error
    return shown, type_name, bounds, default, meaning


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
