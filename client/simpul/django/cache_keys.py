"""The names of a Django cache's keys in the cluster, and Redis's patterns for them."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import cache
from importlib import import_module
from urllib.parse import quote

from django.conf import settings

_NAME_BYTES_MAX = 400
_SESSION_PREFIX = "django.contrib.sessions."
_PATTERN_PART = re.compile(r"\\(?P<escaped>.)|\[(?P<set>(?:\\.|[^\]])*)\]?|\*+|.", re.DOTALL)
_SET_MEMBER = re.compile(r"\\(.)|(.)-(.)|(.)", re.DOTALL)


def scope_of(key_prefix: object) -> str:
    """The start of all names of a cache. Colons are quoted, so that no other cache's names start with it."""
    return f"django:{quote(str(key_prefix), safe='')}:"


def is_valid_name(name: str) -> bool:
    return name.isprintable() and len(name.encode()) <= _NAME_BYTES_MAX


def is_session_key(key: object) -> bool:
    engine = settings.SESSION_ENGINE if settings.configured else None
    return str(key).startswith(_session_prefixes(engine))


@cache
def _session_prefixes(engine: str | None) -> tuple[str, ...]:
    with suppress(ImportError, AttributeError):  # the project has no sessions in a cache
        if engine:
            return _SESSION_PREFIX, str(import_module(engine).SessionStore.cache_key_prefix)
    return (_SESSION_PREFIX,)


def escape_pattern(text: object) -> str:
    return re.sub(r"[*?\[\\]", r"\\\g<0>", str(text))


class KeyPattern:
    """A pattern of Redis's SCAN: `*`, `?`, `[a-z]`, `[^a]`, and `\\` to escape."""

    def __init__(self, pattern: str) -> None:
        parts = list(_PATTERN_PART.finditer(pattern))
        literals = next((index for index, part in enumerate(parts) if part[0][0] in "*?["), len(parts))
        self.prefix = "".join(part["escaped"] or part[0] for part in parts[:literals])
        """What all matching keys start with."""
        self.is_prefix_only = [part[0][0] for part in parts[literals:]] == ["*"]
        """Whether every key with that prefix matches."""
        self._regex = re.compile(_regex_of_all(parts), re.DOTALL)

    def matches(self, key: str) -> bool:
        return self._regex.fullmatch(key) is not None


def _regex_of_all(parts: list[re.Match[str]]) -> str:
    """What lies between two stars takes its first match and keeps it, so the time is linear in the key's length."""
    segments = [""]
    for part in parts:
        if part[0][0] == "*":
            segments.append("")
        else:
            segments[-1] += _regex_of(part)
    first, *others = segments
    return first + "".join(f"(?>.*?{segment})" for segment in others[:-1]) + (f".*{others[-1]}" if others else "")


def _regex_of(part: re.Match[str]) -> str:
    if part["set"] is None:
        return "." if part[0] == "?" else re.escape(part["escaped"] or part[0])
    is_negated = part["set"].startswith("^")
    members = "".join(
        "-".join(map(re.escape, sorted((first, last)))) if first else re.escape(escaped or plain)
        for escaped, first, last, plain in _SET_MEMBER.findall(part["set"].removeprefix("^"))
    )
    if not members:
        return "." if is_negated else "(?!)"
    return f"[{'^' if is_negated else ''}{members}]"
