"""Splits a simpul:// URL as it is typed. The standard parsers reject several hosts with ports."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple


class UrlPart(NamedTuple):
    """One of the URLs that Celery allows between semicolons."""

    scheme: str
    login: str
    rest: str


def split_url(url: str) -> Iterator[UrlPart]:
    """A password that is left from another broker may contain any character, and so may the name of a file."""
    for part in url.split(";"):
        start, mark, file = part.strip().partition("tls=")
        scheme, _, rest = start.rpartition("://")
        login, _, rest = rest.rpartition("@")
        yield UrlPart(scheme, login, rest + mark + file)


def with_key(url: str, key: str | None) -> str:
    """The URL with each API key replaced by `key`, or removed."""
    return ";".join(
        f"{scheme and f'{scheme}://'}{f':{key}@' if login and key else ''}{rest}"
        for scheme, login, rest in split_url(url)
    )
