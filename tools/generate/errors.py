"""The error classes of the service and of the client, and the page about errors. All are made from lua/errors.toml."""

import re

from simpul_server.cluster.guidance import RUNBOOK, page_about
from simpul_server.store.lua_build.bundle import sources_dir
from tools.generate.error_entries import read
from tools.generate.page_parts import with_parts

ENTRIES = read(sources_dir() / "errors.toml")
_RETRY_WORDS = {"no": "no", "later": "later, nothing was changed", "same-id": "with the same `request_id`"}
_NUMBERS = re.compile(r"(_ms|_bytes|_count|token|version|limit|length|waiters|index)$")
_CLIENT_CLASSES = {"lock_deadlock": "Deadlock"}
"""Error codes whose class has another name in the client."""
_FIELDS_BESIDE_TEXT = {
    "lock_held": (
        ("holders", "list[dict[str, Any]]", "Each has `owner`, `mode`, `token` and `expires_in_ms`."),
        ("held_mode", "str", "exclusive, shared or semaphore."),
    ),
    "lock_deadlock": (
        ("cycle", "list[dict[str, Any]]", "Each wait has its `owner`, what it `waits_for`, and who it is `held_by`."),
    ),
    "operation_refused": (("refusal", "dict[str, Any]", "The problem of that operation, with its `code`."),),
}
"""Fields of an error that its sentence does not contain: name, type and meaning."""
_CLIENT_HEAD = '''"""One class for each error that a node can return.

Made from lua/errors.toml by `make generate`; do not edit.
"""

from __future__ import annotations

from typing import Any

from simpul.error import SimpulError
'''


def _service_classes() -> str:
    parts = [
        '"""Made from lua/errors.toml by `make generate`; do not edit."""\n\n'
        "from typing import Any\n\nfrom simpul_server.errors import SimpulError\n"
    ]
    for entry in ENTRIES:
        names = "".join(f"{name}: Any, " for name in entry.detail_fields)
        passed = "".join(f"{name}={name}, " for name in entry.detail_fields)
        star = "*, " if names else ""
        parts.append(
            f"\n\nclass {entry.class_name}(SimpulError):\n"
            f'    """{entry.title}."""\n\n'
            f'    code = "{entry.code}"\n    status = {entry.status}\n    title = "{entry.title}"\n'
            f"    detail_template = (\n        {entry.detail!r}\n    )\n"
            f"    action = (\n        {entry.action!r}\n    )\n"
            f'    retry = "{entry.retry}"\n\n'
            f"    def __init__(self, {star}{names}**shown: Any) -> None:\n"
            f"        super().__init__({passed}**shown)\n"
        )
    listed = "".join(f"    {entry.class_name}.code: {entry.class_name},\n" for entry in ENTRIES)
    return "".join(parts) + f"\n\nBY_CODE: dict[str, type[SimpulError]] = {{\n{listed}}}\n"


def _client_classes() -> str:
    parts, listed = [_CLIENT_HEAD], ""
    for entry in ENTRIES:
        name = _CLIENT_CLASSES.get(entry.code, entry.class_name)
        fields = "".join(
            f"    {field}: {'int' if _NUMBERS.search(field) else 'str'}\n" for field in entry.detail_fields
        )
        for field, kind, meaning in _FIELDS_BESIDE_TEXT.get(entry.code, ()):
            fields += f'    {field}: {kind}\n    """{meaning}"""\n'
        parts.append(
            f'\n\nclass {name}(SimpulError):\n    """{entry.title}."""\n\n'
            f'    code = "{entry.code}"\n    status = {entry.status}\n    retry = "{entry.retry}"\n{fields}'
        )
        listed += f'    "{entry.code}": {name},\n'
    return "".join(parts) + f"\n\nBY_CODE: dict[str, type[SimpulError]] = {{\n{listed}}}\n"


def _runbook_link(code: str) -> str:
    """A sentence with the section of the runbook that `simpul status` names for this error; empty if there is none."""
    page, _, heading = page_about(code).partition("#")
    return f" See also [the runbook](../operate/runbook.md#{heading})." if page == RUNBOOK else ""


def _errors_page() -> str:
    sections = [
        f"## {entry.code}\n\n**{entry.status} {entry.title}.** {entry.detail.replace('{', '*').replace('}', '*')}\n\n"
        f"What to do: {entry.action}{_runbook_link(entry.code)}\n\nRetry: {_RETRY_WORDS[entry.retry]}.\n"
        for entry in ENTRIES
    ]
    return with_parts("docs/reference/errors.md", {"errors": "\n".join(sections)})


FILES = {
    "service/simpul_server/error_registry.py": _service_classes,
    "client/simpul/errors.py": _client_classes,
    "docs/reference/errors.md": _errors_page,
}
