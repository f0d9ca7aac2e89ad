"""A set of names, each of which only one of several racing threads can claim."""

from __future__ import annotations


class Claims:
    def __init__(self) -> None:
        self._holders: dict[str, object] = {}

    def __contains__(self, name: str) -> bool:
        return name in self._holders

    def claim(self, name: str, holder: object = None) -> bool:
        """Returns False if another holder has the name. `setdefault` is atomic, so this needs no lock."""
        holder = object() if holder is None else holder
        return self._holders.setdefault(name, holder) == holder

    def release(self, name: str, holder: object) -> None:
        """Does nothing unless this holder has the name."""
        if self._holders.get(name) == holder:
            del self._holders[name]
