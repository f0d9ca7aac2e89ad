"""Calls a script by the names in its header. Positions in KEYS and ARGV are computed here, so nobody has to write them.

Callers use the names in the scripts of their own release. The cluster may work with the scripts of another release,
whose arguments are found by the same names.
"""

from collections.abc import Callable, Collection, Iterable
from typing import Any, NamedTuple, Protocol

from simpul_server.keys import SUBSCRIPTION_MARK, Keys, Partition, key_form
from simpul_server.store.connection.congestion import Rank
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.lua_header import Argument, may_be_missing
from simpul_server.store.scripts.migrating_slots import takes_absent_key
from simpul_server.store.scripts.script_reply import ReadReply, Unfit, readers_of

_NOT_USED = (b"", "", b"0", "0", 0)
"""Values that can be left out if a script has no such argument."""
_IMPLICIT = {
    "fence": "_fence",
    "fingerprint": "_request.fingerprint",
    "keep_ms": "(_request.keep_ms or _cluster.keep_ms)",
    "channel": "_cluster.channel",
    "wake_channel": "_cluster.wake_channel",
}


class Script(NamedTuple):
    """A script, as its callers use it."""

    name: str
    needs_memory: bool = False
    """Whether Redis stores what is sent. Such a call is metered, and refused as the request's memory class says."""
    rank: Rank = Rank.OWN
    is_relied_on: bool = False
    """Whether the response of this read-only script waits for the replicas, as that of every other script does."""
    is_sent_at_once: bool = False
    """Whether a call is flushed immediately instead of at the end of the event-loop iteration."""
    spans_partitions: bool = False
    """Whether this read-only script has keys of several partitions. Any error reply counts as a refusal of that."""


class Place(Protocol):
    """The object of a call: a lock, a topic, a cache key, or a whole partition."""

    @property
    def partition(self) -> Partition: ...

    @property
    def name_in_keys(self) -> bytes: ...


class Request(Protocol):
    """Identifies repeats of a request. All fields are empty without a request id (simpul_server/api/names.py)."""

    @property
    def key_suffix(self) -> bytes: ...

    @property
    def fingerprint(self) -> bytes: ...

    @property
    def keep_ms(self) -> int: ...


class ClusterValues:
    """Arguments that are the same in all calls."""

    def __init__(self, keys: Keys, keep_ms: int) -> None:
        """`keep_ms`: how long the outcome of a request id is kept."""
        self.channel = keys.invalidate_channel
        self.wake_channel = keys.wake_channel
        self.keep_ms = keep_ms


MakeCommand = Callable[..., tuple[Any, ...]]
"""Makes a command from partition, name, request, cluster values, fence, repeated keys and items, and the arguments by
name."""


class Commands(NamedTuple):
    """Functions that make the EVALSHA command of one script, and read its replies."""

    with_all_keys: MakeCommand
    with_plain_keys: MakeCommand
    """Leaves out the keys that only some topics need."""
    readers: dict[bytes, ReadReply]
    """Functions that read a reply, by its code."""
    writes: bool


def commands_of(own: LuaScript, active: LuaScript) -> Commands:
    """Make these functions. `own` is the script of this release, whose names callers use. `active` is the script to
    call. Raises Unfit.
    """
    _check_items("key", own.keys, active.keys)
    _check_items("argument", own.args, active.args)
    return Commands(
        _made(own, active, all_keys=True), _made(own, active, all_keys=False), readers_of(own, active), active.writes
    )


def _made(own: LuaScript, active: LuaScript, *, all_keys: bool) -> MakeCommand:
    given = [arg for arg in own.args if not arg.repeats and not _is_implicit(arg, own)]
    parameters = [arg.name if arg.default is None else f"{arg.name}={arg.default or repr(b'')}" for arg in given]
    keys, count = _keys(active, all_keys=all_keys)
    wanted = {arg.name for arg in active.args}
    left_out = [f"*unused({arg.name!r}, {arg.name})" for arg in given if arg.name not in wanted]
    arguments = _arguments(active, {arg.name for arg in given})
    parts = ["'EVALSHA'", repr(active.sha), count, *keys, *arguments, *left_out, "*_items"]
    head = "lambda _of, _name, _request, _cluster, _fence, _keys, _items, *" + "".join(f", {arg}" for arg in parameters)
    source = f"{head if parameters else head.removesuffix(', *')}: ({', '.join(parts)})"
    made: MakeCommand = eval(source, {"unused": _unused, "_MARK": SUBSCRIPTION_MARK})  # noqa: S307 - made of checked names
    return made


def _keys(script: LuaScript, *, all_keys: bool) -> tuple[list[str], str]:
    """Python source for the keys, and for their number."""
    keys = [arg for arg in script.keys if not arg.repeats]
    if not all_keys:
        keys = [arg for arg in keys if not arg.is_optional or arg.name == "outcome"]
    found, count, always = [], "len(_keys)", 0
    for key in keys:
        form = key_form(key.name)
        if form is None:
            raise Unfit(f"the key {key.name}")
        condition = ""
        if key.is_optional and key.name == "shared":
            # Only subscriptions have shared payloads. Before further keys, it keeps their positions.
            condition = f"({ord(SUBSCRIPTION_MARK)} in _name or _keys)"
        elif key.is_optional and key is keys[-1] and key.name == "outcome":
            condition = "(_request.fingerprint or _keys)"
        found.append(f"*(({form.source},) if {condition} else ())" if condition else form.source)
        count += f" + bool({condition})" if condition else ""
        always += not condition
    found.append("*_keys")
    if takes_absent_key(script):
        found.append("_of.absent")
        always += 1
    return found, f"{count} + {always}"


def _arguments(script: LuaScript, given: Collection[str]) -> list[str]:
    """Python source for the arguments that do not repeat. The last ones are not sent if they have no value."""
    sources, conditions = [], []
    for arg in script.args:
        if arg.repeats:
            continue
        if arg.name in given:
            sources.append(arg.name)
            # For a text, 0 is a value.
            conditions.append(arg.name if arg.default else f"({arg.name} or {arg.name} == 0)")
        elif _is_implicit(arg, script):
            sources.append(_IMPLICIT[arg.name])
            conditions.append("_request.fingerprint")
        else:
            sources.append(repr((arg.default or "").encode()))
            conditions.append("False")
    first = len(sources) - may_be_missing(script.args)
    cases = [
        f"({', '.join(sources[first:end])},) if {conditions[end - 1]} else" for end in range(len(sources), first, -1)
    ]
    return [*sources[:first], f"*({' '.join(cases)} ())"] if cases else sources


def _is_implicit(argument: Argument, script: LuaScript) -> bool:
    """Whether an argument is sent independently of a request id. `keep_ms` belongs to the request if there is also a
    fingerprint; elsewhere it is an ordinary argument.
    """
    is_of_request = argument.name != "keep_ms" or any(
        arg.name in ("fingerprint", "fingerprints") for arg in script.args
    )
    return argument.name in _IMPLICIT and is_of_request


def _unused(name: str, value: object) -> tuple[()]:
    if value in _NOT_USED:
        return ()
    raise Unfit(f"the argument {name}")


def _check_items(kind: str, sent: Iterable[Argument], wanted: Iterable[Argument]) -> None:
    """Checks that repeated arguments are the same in both scripts, because a call does not mark where one item ends.
    Raises Unfit.
    """
    sends, repeats = ([arg.name for arg in side if arg.repeats] for side in (sent, wanted))
    if sends != repeats:
        raise Unfit(f"the repeated {kind} {', '.join(repeats or sends)}")
