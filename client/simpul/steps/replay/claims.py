"""A set of names, each of which only one of several racing threads can claim."""

from __future__ import annotations


class Claims:
    def __init__(self) -> None:
        self._claims: dict[str, object] = {}

    def __contains__(self, name: str) -> bool:
        return name in self._claims

    def claim(self, name: str) -> bool:
        """Returns False if the name is taken. `setdefault` is atomic, so this needs no lock."""
        claim = object()
        return self._claims.setdefault(name, claim) is claim

    def release(self, name: str) -> None:
        del self._claims[name]
