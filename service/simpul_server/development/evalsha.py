"""Makes the redis-cli line that runs one script by hand, with the keys and the fence that a node would send.

The header of a script says what it needs. This module only knows how to turn the names in a header into keys and
values.
"""

import json
import shlex
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from itertools import zip_longest
from pathlib import Path
from typing import NamedTuple

import msgspec

from simpul_server.atomic.apply import APPLY
from simpul_server.atomic.fields import AtomicRequest, PublishMessage
from simpul_server.atomic.plan import Plan
from simpul_server.error_registry import FieldInvalid
from simpul_server.errors import SimpulError
from simpul_server.keys import (
    COUNTER_BITS,
    OF_OTHERS,
    PARTITIONS,
    SUBSCRIPTION_MARK,
    Belongs,
    Keys,
    Partition,
    key_form,
)
from simpul_server.limits import (
    LEASE_MS_DEFAULT,
    LOCK_WAIT_S_DEFAULT,
    NAME_BYTES_MAX,
    PER_MS_MAX,
    VISIBILITY_MS_DEFAULT,
)
from simpul_server.lock.waiting.parked_requests import SESSION_MS
from simpul_server.queue.delivery import receipt_format
from simpul_server.queue.delivery.receipt_format import ReceiptParts
from simpul_server.queue.topics import Topic
from simpul_server.settings.config import Config
from simpul_server.store.fence_format import generation_of, open_fence
from simpul_server.store.lua_build.bundle import LuaScript, ScriptSet
from simpul_server.store.lua_build.lua_header import Argument


class EvalshaError(Exception):
    """The line cannot be made. The message says what this script accepts."""


class Place(NamedTuple):
    """The names from which a key is made."""

    partition: Partition
    name: bytes
    request_id: bytes


class Standing(NamedTuple):
    """Values of a partition in Redis. `cluster_id` and `duty` ("assignment node") are empty if there are none."""

    fence: str
    cluster_id: str
    duty: str


_PLACE_FIELD = {"lock": "resource", "fence": "resource", "queue": "topic", "cache": "key", "atomic": "operations"}
_RECEIPT_PARTS = ReceiptParts._fields
_JSON_ARGS = ("data", "value")
_AUTOMATIC_ARGS = frozenset(
    (
        *("fence", "fingerprint", "fingerprints", "keep_ms", "channel", "wake_channel"),
        *("floor", "highest_token", "latest_ms", "operation", "payload", "calls"),
    )
)
"""Arguments that the user does not give."""
_OF_MESSAGE = ("id", "delay_ms", "data")
"""These may be given for each of several messages if the script takes a `batch`."""
_OF_RATE_LIMIT = {
    "limit": "how much a window admits",
    "per_ms": "length of the window, ms",
    "cost": "how much to admit, at most the limit",
}
"""The numbers of each call in the argument `calls`, in order."""
_OFFLINE_GENERATION = 1

_DEFAULTS: Mapping[str, str] = {
    "mode": "exclusive",
    "caller": "0",
    "delay_ms": "0",
    "max": "1",
    "consumer": "redis-cli",
    "offset": "0",
    "limit": "20",
    "session_ms": str(SESSION_MS),
    "wait_ms": str(int(LOCK_WAIT_S_DEFAULT * 1000)),
    "visibility_ms": str(VISIBILITY_MS_DEFAULT),
    "ttl_ms": str(LEASE_MS_DEFAULT),
}
"""Defaults for arguments whose header has none of its own ("empty = …", "0 = …")."""


@dataclass(frozen=True, slots=True)
class Invocation:
    """One script call with all its keys and values."""

    script: LuaScript
    keys: tuple[bytes, ...]
    args: tuple[bytes, ...]
    partition: Partition

    def evalsha_line(self, redis_cli: list[str]) -> str:
        """The redis-cli line. `redis_cli` are the words before the command (see store/topology/by_hand.py)."""
        call = ["EVALSHA", self.script.sha, str(len(self.keys)), *_texts(self.keys + self.args)]
        if not all(word.isprintable() or (word.isascii() and "\0" not in word) for word in call):
            return shlex.join([*redis_cli, "--quoted-input", *map(_escaped, call)])  # a shell cannot pass all bytes
        return shlex.join([*redis_cli, *call])

    def debugger_line(self, redis_cli: list[str], folder: Path) -> str:
        """The line for redis-cli's Lua debugger. It runs a flattened file on a fork of the data and keeps no
        changes.
        """
        file = str(folder / f"{self.script.name}.lua")
        return shlex.join([*redis_cli, "--ldb", "--eval", file, *_texts(self.keys), ",", *_texts(self.args)])


def invocation(
    script_set: ScriptSet,
    name: str,
    words: Iterable[str],
    config: Config,
    read: Callable[[Partition], Standing] | None,
) -> Invocation:
    """The call of the script `name` with these `field=value` words.

    `read` reads the values of a partition from Redis. If it is None, the line has placeholders. Raises EvalshaError.
    """
    script = script_set.scripts.get(name)
    if script is None:
        raise EvalshaError(f"there is no script {name!r}; there are {', '.join(script_set.scripts)}")
    given = _parse(script, words)
    keys = Keys(config.cluster_name)
    group = _group(script, keys, given) if script.name == APPLY.name else None
    places = _places(script, keys, given) if group is None else [_place_of_group(group, given)]
    if _has_counts(script):
        places = _places_of_counts(places, given.get("per_ms", []))
    partition = places[0].partition
    offline = Standing(open_fence(_OFFLINE_GENERATION, script_set.version), "", "")
    standing = read(partition) if read else offline
    standing = standing._replace(fence=given.get("fence", [standing.fence])[0])
    known = _known_values(keys, config, standing, bool(places[0].request_id))
    if group is not None:
        args = _args(script, given, known, 0) + tuple(map(_bytes, group.args))
        return Invocation(script, (*_keys(script, places[:1], {})[:-1], *group.keys), args, partition)
    if "tag" in given:
        known["name"] = given["key"][0]  # a tag's index lists the key by its name
    call_keys = _keys(script, places, given)
    args = _args(script, given, known, _item_count(script, given, places))
    return Invocation(script, call_keys, args, partition)


def _group(script: LuaScript, keys: Keys, given: Mapping[str, list[str]]) -> Plan:
    """Operations in the form of POST /atomic. A message needs an id, because none is generated here."""
    text = given.get("operations", ["[]"])[0]
    if text == "[]":
        raise _misuse(script, "operations is missing, or empty")
    try:
        request = msgspec.json.decode(b'{"operations":%s}' % text.encode(), type=AtomicRequest)
        ids = [op.id for op in request.operations if isinstance(op, PublishMessage) and op.id is not None]
        plan = Plan(keys, request, ids, lambda name: Topic(keys, name))
        for number, operation in enumerate(request.operations):
            plan.add(number, operation)
    except StopIteration:
        raise _misuse(script, "the id of a message is missing") from None
    except (msgspec.DecodeError, SimpulError) as error:
        raise _misuse(script, f"operations={text} cannot be used: {error}") from None
    return plan


def _place_of_group(group: Plan, given: Mapping[str, list[str]]) -> Place:
    return Place(group.partition, b"", given.get("request_id", [""])[0].encode())


def _bytes(value: str | bytes) -> bytes:
    return value.encode() if isinstance(value, str) else value


def usage(script: LuaScript) -> str:
    """The fields that a script accepts, from its header. Optional ones are in brackets."""
    place = _place_field(script)
    lines = [f"  {place}={'0-' + str(PARTITIONS - 1) if place == 'partition' else '…'}"]
    for argument in _user_args(script):
        default = _default(argument)
        shown = f"{argument.name}=…" if default is None else f"[{argument.name}={default}]"
        lines.append(f"  {shown:<28} {argument.about}")
    for field in _rate_limit_fields(script):
        is_required = any(argument.name == "calls" for argument in script.args)
        shown = f"{field}=…" if is_required else f"[{field}=]"
        lines.append(f"  {shown:<28} {_OF_RATE_LIMIT[field]}")
    if _takes_tags(script):
        lines.append(f"  {'[tag=]':<28} a tag of the value; repeat it for each")
    if _takes_receipt(script):
        lines.append(f"  {'receipt=…':<28} stands for {', '.join(_RECEIPT_PARTS)}")
    if _has_outcome(script):
        lines.append(f"  {'[request_id=]':<28} makes a repeat return the first outcome")
    return "\n".join(lines)


def _parse(script: LuaScript, words: Iterable[str]) -> dict[str, list[str]]:
    """The values by field. A field that is sent once for each item may be given several times."""
    place = _place_field(script)
    arguments = {argument.name: argument for argument in script.args}
    accepted = {place, *arguments, *(["receipt"] if _takes_receipt(script) else [])}
    accepted |= {"request_id"} if _has_outcome(script) else set()
    accepted.update(_rate_limit_fields(script))
    repeating = {place} if _has_several_places(script) else set()
    repeating |= {name for name, argument in arguments.items() if argument.repeats}
    if repeating & set(_RECEIPT_PARTS):
        repeating.add("receipt")
    if "batch" in arguments:
        repeating.update(_OF_MESSAGE)
    if "calls" in arguments:
        repeating.update(_OF_RATE_LIMIT)
    if _takes_tags(script):
        accepted.add("tag")
        repeating.add("tag")
    given: dict[str, list[str]] = {}
    for word in words:
        field, equals, value = word.partition("=")
        if not equals or field not in accepted:
            raise _misuse(script, f"{word!r} is not understood")
        if field in given and field not in repeating:
            raise _misuse(script, f"{field} is given twice")
        if field in _JSON_ARGS and not _is_json(value):
            raise _misuse(script, f"{field}={value} is not JSON; a text is written {field}='\"…\"'")
        given.setdefault(field, []).append(value)
    if "receipt" in given:
        _split_receipts(script, given)
    if "batch" in arguments and any(len(given.get(field, ())) > 1 for field in _OF_MESSAGE):
        _pack_messages(script, given)
    if "calls" in arguments:
        _pack_rate_limits(script, given)
    return given


def _pack_messages(script: LuaScript, given: dict[str, list[str]]) -> None:
    ids, delays, payloads = (given.pop(field, []) for field in _OF_MESSAGE)
    if not len(ids) == len(payloads) >= len(delays):
        raise _misuse(script, "each message needs an id and data")
    messages = zip_longest(ids, delays, payloads, fillvalue="0")
    given["batch"] = _texts([msgspec.msgpack.encode([value for message in messages for value in message])])


def _pack_rate_limits(script: LuaScript, given: dict[str, list[str]]) -> None:
    calls = list(zip_longest(*(given.get(field, []) for field in _OF_RATE_LIMIT), fillvalue=""))
    numbers = [number for call in calls for number in call]
    are_numbers = all(number.isdecimal() and len(number) <= len(str(PER_MS_MAX)) for number in numbers)
    if not are_numbers or len(calls) != len(given.get("key", ())):
        raise _misuse(script, "each key needs limit, per_ms and cost, as whole numbers")
    given["calls"] = _texts([msgspec.msgpack.encode([int(number) for number in numbers])])


def _split_receipts(script: LuaScript, given: dict[str, list[str]]) -> None:
    for field in _RECEIPT_PARTS:
        if field in given:
            raise _misuse(script, f"receipt already says {field}")
    for receipt in given.pop("receipt"):
        try:
            parts = receipt_format.parse("receipt", receipt)
        except FieldInvalid as error:
            raise _misuse(script, f"receipt={receipt} {error.fields['reason']}") from None
        for field, value in zip(_RECEIPT_PARTS, parts, strict=True):
            given.setdefault(field, []).append(value)


def _places(script: LuaScript, keys: Keys, given: Mapping[str, list[str]]) -> list[Place]:
    field = _place_field(script)
    request_id = given.get("request_id", [""])[0].encode()
    names = given.get(field)
    if not names:
        raise _misuse(script, f"{field} is missing")
    if field == "partition":
        if not names[0].isascii() or not names[0].isdecimal() or int(names[0]) >= PARTITIONS:
            raise _misuse(script, f"partition={names[0]} does not exist")
        return [Place(keys.partitions[int(names[0])], b"", request_id)]
    places = []
    for name in names:
        encoded = name.encode("utf-8", "surrogateescape")
        if not 0 < len(encoded) <= NAME_BYTES_MAX:
            raise _misuse(script, f"{field} has {len(encoded)} bytes, a name has 1 to {NAME_BYTES_MAX}")
        # A subscription is in the partition of its topic.
        hashed = encoded.partition(SUBSCRIPTION_MARK)[0] if field == "topic" else encoded
        places.append(Place(keys.partition_of(hashed), encoded, request_id))
    spans_partitions = any(key.name == "entry_fence" for key in script.keys)
    for name, place in zip(names, places, strict=True):
        if place.partition is not places[0].partition and not spans_partitions:
            raise _misuse(
                script,
                f"{names[0]} lives in partition {places[0].partition.number} and {name} in {place.partition.number}; "
                f"one call acts in one partition",
            )
    return places


def _places_of_counts(places: list[Place], windows_ms: list[str]) -> list[Place]:
    """The count of a rate limit is in the partition of its key, but its name begins with the length of its window."""
    counts = [
        place._replace(name=b"%b:%b" % (per_ms.encode("utf-8", "surrogateescape"), place.name))
        for place, per_ms in zip(places, windows_ms, strict=False)
    ]
    return counts + places[len(counts) :]


def _keys(script: LuaScript, places: list[Place], given: Mapping[str, list[str]]) -> tuple[bytes, ...]:
    def key(word: str, place: Place) -> bytes:
        form = key_form(word)
        if form is None:
            raise EvalshaError(f"{script.name} has a key {word!r}, which simpul_server/keys.py does not know")
        return form.make(*place)

    # Only subscriptions have shared payloads.
    left_out = "" if SUBSCRIPTION_MARK in places[0].name or not script.keys[-1].is_optional else "shared"
    built = [key(arg.name, places[0]) for arg in script.keys if not arg.repeats and arg.name != left_out]
    repeated = [arg.name for arg in script.keys if arg.repeats]
    if repeated == ["job_stream"]:
        ids = [_bytes(id_) for id_ in given.get("id", ())]
        item_places = [place._replace(name=b"%b\0%b" % (place.name, id_)) for place in places for id_ in ids]
    elif _takes_tags(script):
        item_places = [places[0]._replace(name=_bytes(tag)) for tag in given.get("tag", ())]
    elif repeated and repeated[0].startswith(OF_OTHERS):
        item_places = places[1:]
    else:
        item_places = places
    built += (key(name, place) for place in item_places for name in repeated)
    if repeated == ["job_stream"] and script.writes:
        built.append(places[0].partition.evictable)  # the eviction index follows the streams
    return tuple(built)


def _known_values(keys: Keys, config: Config, standing: Standing, has_request_id: bool) -> dict[str, str]:
    """The values that a node would fill in by itself, as far as they are in Redis."""
    generation = generation_of(standing.fence)
    assignment, _, node = standing.duty.partition(" ")
    stored = {"cluster_id": standing.cluster_id, "assignment": assignment, "node": node}
    floor = str(generation << COUNTER_BITS) if generation else ""
    return {
        **{name: value for name, value in stored.items() if value},
        "fence": standing.fence,
        "fingerprint": "redis-cli" if has_request_id else "",
        "fingerprints": "1:redis-cli" if has_request_id else "",
        "keep_ms": str(config.outcome_keep_ms),
        "channel": keys.invalidate_channel.decode(),
        "wake_channel": keys.wake_channel.decode(),
        "floor": floor,
        "highest_token": floor,
    }


def _has_several_places(script: LuaScript) -> bool:
    return script.keys[-1].repeats and script.keys[-1].name not in ("outcome", "tag")


def _takes_tags(script: LuaScript) -> bool:
    return script.keys[-1].repeats and script.keys[-1].name == "tag"


def _item_count(script: LuaScript, given: Mapping[str, list[str]], places: list[Place]) -> int:
    """How often the repeated arguments are sent: once for each place, if places repeat, too."""
    if _has_several_places(script) and script.args[-1].repeats:
        return len(places)
    return max((len(given.get(argument.name, ())) for argument in script.args if argument.repeats), default=0) or 1


def _args(script: LuaScript, given: Mapping[str, list[str]], known: Mapping[str, str], items: int) -> tuple[bytes, ...]:
    repeated = [argument for argument in script.args if argument.repeats]
    values = [_value(script, argument, given, known, 0) for argument in script.args if not argument.repeats]
    values += [_value(script, argument, given, known, item) for item in range(items) for argument in repeated]
    return tuple(value.encode("utf-8", "surrogateescape") for value in values)


def _value(
    script: LuaScript, argument: Argument, given: Mapping[str, list[str]], known: Mapping[str, str], item: int
) -> str:
    values = given.get(argument.name, [])
    if item < len(values):
        return values[item]
    default = known.get(argument.name, _default(argument))
    if default is None or (values and argument.name == "id"):
        which = f" of item {item + 1}" if item else ""
        raise _misuse(script, f"{argument.name}{which} is missing")
    return default


def _default(argument: Argument) -> str | None:
    return argument.default if argument.is_optional else _DEFAULTS.get(argument.name)


def _user_args(script: LuaScript) -> list[Argument]:
    return [argument for argument in script.args if argument.name not in _AUTOMATIC_ARGS]


def _misuse(script: LuaScript, what: str) -> EvalshaError:
    return EvalshaError(f"{what}. {script.name} takes:\n{usage(script)}")


def _place_field(script: LuaScript) -> str:
    forms = [key_form(key.name) for key in script.keys]
    is_whole = all(form and form.belongs_to in (Belongs.PARTITION, Belongs.REQUEST) for form in forms)
    return "partition" if is_whole else _PLACE_FIELD[script.name.partition(".")[0]]


def _has_outcome(script: LuaScript) -> bool:
    return any(key.name == "outcome" for key in script.keys)


def _has_counts(script: LuaScript) -> bool:
    return any(key.name == "rate_window" for key in script.keys)


def _rate_limit_fields(script: LuaScript) -> list[str]:
    """The fields that a script of rate limits needs for its keys or for `calls`, but does not have as arguments.

    A reset without `per_ms` takes its key as the whole name of the count.
    """
    arguments = {argument.name for argument in script.args}
    if "calls" in arguments:
        return list(_OF_RATE_LIMIT)
    return ["per_ms"] if _has_counts(script) and "per_ms" not in arguments else []


def _takes_receipt(script: LuaScript) -> bool:
    return {argument.name for argument in script.args}.issuperset(_RECEIPT_PARTS)


def _is_json(text: str) -> bool:
    try:
        json.loads(text)
    except ValueError:
        return False
    return True


def _escaped(word: str) -> str:
    """The word as redis-cli reads it with --quoted-input."""
    raw = word.encode("utf-8", "surrogateescape")
    return '"' + "".join(chr(c) if 32 <= c < 127 and c not in b'"\\' else f"\\x{c:02x}" for c in raw) + '"'


def _texts(values: Iterable[bytes]) -> list[str]:
    return [value.decode("utf-8", "surrogateescape") for value in values]
