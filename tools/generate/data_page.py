"""The tables of keys in docs/reference/data.md, from lua/keys.toml and simpul_server/keys.py."""

import re

from simpul_server.keys import OF_OTHERS, Belongs, Partition, key_form
from simpul_server.store.lua_build.bundle import sources_dir
from simpul_server.store.lua_build.lua_header import read_vocabulary
from tools.generate.page_parts import table, with_parts

_SECTIONS = {"fence": "partition", "hold": "lock", "due": "queue", "versions": "cache"}
"""By their first key in keys.toml."""
_ALIASES = ("part", "topic_settings", "topic_ready", "entry_fence", "entry_names", "entry_versions")
"""Further names that scripts have for keys in the tables."""
_SUFFIXES = {
    "outcome": "<request id>",
    "shared": "<topic>",
    "reporter": r"<queue>\x00<reporter>",
    "job_stream": r"<queue>\x00<id>",
    "report": "<node>",
    "entry": "<key>",
    "rate_window": "<per_ms>:<name>",
    "tag": "<tag>",
}
"""The ends of the keys that are not named after the lock or queue of their section."""
_TYPE = re.compile(r", a (hash|list|sorted set|stream|string)\b")
_PARTITION = Partition("", 0)


def data_page() -> str:
    rows: dict[str, list[tuple[str, ...]]] = {section: [] for section in _SECTIONS.values()}
    section = ""
    for name, about in read_vocabulary(sources_dir() / "keys.toml").keys.items():
        section = _SECTIONS.get(name, section)
        if name not in _ALIASES and not name.startswith(OF_OTHERS):
            rows[section].append((f"`{_key(name, section)}`", *_type_and_contents(about), f"`{name}`"))
    parts = {f"{section} keys": table(("key", "type", "holds", "in Lua"), keys) for section, keys in rows.items()}
    return with_parts("docs/reference/data.md", parts)


def _key(name: str, section: str) -> str:
    """The key without the prefix of its partition."""
    form = key_form(name)
    assert form, f"keys.py has no key {name}"  # noqa: S101 - a mistake of ours
    kind = form.make(_PARTITION, b"", b"").removeprefix(_PARTITION.prefix).decode()
    return kind if form.belongs_to is Belongs.PARTITION else kind + _SUFFIXES.get(name, f"<{section}>")


def _type_and_contents(about: str) -> tuple[str, str]:
    """Splits a description of keys.toml. A key whose description names no type is a string."""
    about = re.sub(r" \(see [^)]+\)", "", about)
    about = re.sub(r"(\w+)<nul>(\w+)", r"`<\1>\\x00<\2>`", about)
    named = _TYPE.search(about)
    if named is None:
        return "string", about
    return named[1], about.removesuffix(named[0])
