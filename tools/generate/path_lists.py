"""Copies what operations declare about their paths into both clients, and into the proxy configuration of the manual.

The sources are `upkeep_lane`, `success_pattern` and `proxy_rule` of `@operation`.
"""

import re
from collections import defaultdict

from simpul_server.catalog import OPERATIONS
from tools.generate import ROOT

_SORTED = sorted(OPERATIONS, key=lambda operation: operation.path)
_LANES = {operation.path: operation.upkeep_lane for operation in _SORTED if operation.upkeep_lane}
_PATTERNS = {operation.path: operation.success_pattern for operation in _SORTED if operation.success_pattern}
_OPERATOR_PATHS = [operation.path for operation in _SORTED if operation.proxy_rule]

# Rules that both clients apply to many operations. The templates below describe them.
_SETTLED = r'"(n?ack(ed)?|buried|downgraded|extended|released|results|state|undelivered|visibility_ms)"'
_PLAIN_OK = r'^\{\s*\}|"(ok|success)"\s*:\s*true|"status"\s*:\s*"(ok|success)"'
_OPERATOR_PREFIX = r"^/(access|cluster|health|scripts|test)\b"

_PROXY_PAGE = "docs/operate/secure.md"
_CLOSED_LOCATION = re.compile(r"(?<=location ~ )\S+(?= \{\n +return 404;)")


def _python_module() -> str:
    lanes = "".join(f'    "{path}": "{lane}",\n' for path, lane in _LANES.items())
    patterns = "".join(f'    "{path}": {_python_regex(pattern)},\n' for path, pattern in _PATTERNS.items())
    operator_paths = "".join(f'    "{path}",\n' for path in _OPERATOR_PATHS)
    return f'''"""The paths that the transport treats specially.

Made from each `@operation` and tools/generate/path_lists.py by `make generate`; do not edit.
"""

UPKEEP = {{
{lanes}}}
"""The requests that keep or end a lease, and their lanes."""

SUCCESS_PATTERNS = {{
{patterns}}}
"""What a successful response contains. A gateway's maintenance notice may be JSON with status 200."""
SETTLED = {_python_regex(_SETTLED)}
"""The pattern for upkeep requests that have none of their own."""
PLAIN_OK = {_python_regex(_PLAIN_OK)}
"""What a mock of a node may send where the client reads no field."""

OPERATOR_PREFIX = r"{_OPERATOR_PREFIX}"
"""The groups of paths that a proxy may close on purpose."""
OPERATOR_PATHS = {{
{operator_paths}}}
"""The other paths that a proxy may close on purpose."""
'''


def _typescript_module() -> str:
    lanes = "".join(f'  "{path}": "{lane}",\n' for path, lane in _LANES.items())
    patterns = "".join(f'  "{path}": {_typescript_regex(pattern)},\n' for path, pattern in _PATTERNS.items())
    operator_paths = "".join(f'  "{path}",\n' for path in _OPERATOR_PATHS)
    return f"""/**
 * The paths that the transport treats specially.
 *
 * Made from each `@operation` and tools/generate/path_lists.py by `make generate`; do not edit.
 */

import type {{ Lane }} from "./lanes";

/** The requests that keep or end a lease, and their lanes. */
export const UPKEEP: Record<string, Lane> = {{
{lanes}}};

/** What a successful response contains. A gateway's maintenance notice may be JSON with status 200. */
export const SUCCESS_PATTERNS: Record<string, RegExp> = {{
{patterns}}};
/** The pattern for upkeep requests that have none of their own. */
export const SETTLED = {_typescript_regex(_SETTLED)};
/** What a mock of a node may send where the client reads no field. */
export const PLAIN_OK = {_typescript_regex(_PLAIN_OK)};

/** The groups of paths that a proxy may close on purpose. */
export const OPERATOR_PREFIX = {_typescript_regex(_OPERATOR_PREFIX)};
/** The other paths that a proxy may close on purpose. */
export const OPERATOR_PATHS: ReadonlySet<string> = new Set([
{operator_paths}]);
"""


def _python_regex(pattern: str) -> str:
    return f"rb'{pattern}'" if '"' in pattern else f'rb"{pattern}"'


def _typescript_regex(pattern: str) -> str:
    return "/" + pattern.replace("/", r"\/") + "/"


def _proxy_page() -> str:
    """The page with a new pattern in the nginx `location` that refuses the operations for operators."""
    names_by_group = defaultdict[str, list[str]](list)
    for operation in _SORTED:
        if operation.proxy_rule == "closed":
            _, group, name = operation.path.split("/")
            names_by_group[group].append(name)
    closed = _any_of([f"{group}/{_any_of(names)}" for group, names in names_by_group.items()])
    text, replaced = _CLOSED_LOCATION.subn(f"^/{closed}$", (ROOT / _PROXY_PAGE).read_text(encoding="utf-8"))
    if replaced != 1:
        raise SystemExit(f"{_PROXY_PAGE} must have one `location ~` that returns 404, but it has {replaced}.")
    return text


def _any_of(patterns: list[str]) -> str:
    return patterns[0] if len(patterns) == 1 else f"({'|'.join(patterns)})"


FILES = {
    "client/simpul/transport/paths.py": _python_module,
    "client/js/src/transport/paths.ts": _typescript_module,
    _PROXY_PAGE: _proxy_page,
}
