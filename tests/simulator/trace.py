"""Everything that happened in a run: equal digests mean equal runs, byte for byte."""

from hashlib import blake2b
from typing import NamedTuple

import msgspec


class Event(NamedTuple):
    at_us: int
    kind: str
    """What a reader may want to leave out: "bytes", "disk", "log", "client", "fault", "redis"."""
    who: str
    what: str | bytes


class Trace:
    def __init__(self) -> None:
        self.events: list[Event] = []
        self.is_complete = False
        """Whether it also has every byte that is sent or written. That takes time, and only a digest needs it."""

    def digest(self) -> str:
        return blake2b(msgspec.msgpack.encode(self.events), digest_size=16).hexdigest()
