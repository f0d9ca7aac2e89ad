"""The trace of everything that happened in a run. Two runs with equal digests are equal byte for byte."""

from hashlib import blake2b
from typing import NamedTuple

import msgspec


class Event(NamedTuple):
    at_us: int
    kind: str
    """The category, for filtering: "bytes", "disk", "log", "fault" or "defect"."""
    who: str
    what: str | bytes


class Trace:
    def __init__(self) -> None:
        self.events: list[Event] = []
        self.is_complete = False
        """Whether every byte sent or written is recorded too. That is slow, and only a digest needs it."""

    def digest(self) -> str:
        return blake2b(msgspec.msgpack.encode(self.events), digest_size=16).hexdigest()
