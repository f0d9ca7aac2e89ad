"""What scripts store of a job in a saga that has ended and awaits its children (lua/queue/lib/jobs/wind_down.lua)."""

import msgspec

from simpul_server.queue.steps.outcomes import ChildCount, Stem

WIND_DOWN_FIELD = b"\x0f"


class AwaitedJob(msgspec.Struct):
    """A job that must end before its family goes on."""

    topic: str
    """Its topic."""
    id: str
    """Its id."""


class Group(msgspec.Struct, omit_defaults=True):
    """The children of one step."""

    stem: Stem
    topic: str
    count: ChildCount
    step: str = ""
    """The name of the step, if it is open."""


class Progress(msgspec.Struct, omit_defaults=True):
    """Children are counted from the last one of the last group."""

    stopped: int
    settled: int
    has_dead: bool = False
    awaited: AwaitedJob | None = None


class WindDown(msgspec.Struct):
    groups: list[Group] = []
    undoes: bool = False
    supersedes: bool = False
    key: str = ""
    revision: int = 0
    grace_until_ms: int = 0
    progress: Progress = msgspec.field(default_factory=lambda: Progress(0, 0))


def wind_down_of(packed: bytes) -> WindDown:
    return msgspec.msgpack.decode(packed, type=WindDown) if packed else WindDown()
