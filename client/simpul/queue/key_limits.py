"""Requests about the limits of single ordering keys, which override those of their topic, and about their pauses."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, TypedDict, cast

import msgspec

from simpul.api_types import ConfigureKeysRequest, KeyLimitsChange, KeyLimitsPage, KeyLimitsRequest, LimitedKey
from simpul.common.seconds import Seconds, not_seconds, to_ms, to_seconds
from simpul.queue.message import Source
from simpul.transport.call import Call, Flow, call
from simpul.transport.request_id import new_request_id


class KeyLimits(TypedDict, total=False):
    """The limits of one ordering key. Where it has none, the topic's setting applies."""

    key_concurrency: int | None
    """How many messages with this key may be in flight at a time."""
    key_rate: int | None
    """No more than this many messages with this key are delivered in any `per` seconds of the topic."""
    paused_for: Seconds | None
    """No message with this key is delivered for so many seconds from now; with `math.inf`, until it is resumed."""


class StoredKeys(NamedTuple):
    keys: list[LimitedKey]
    now_ms: int
    """The time of the cluster, if any of the keys has a pause that ends."""


NAMES = ("key_concurrency", "key_rate")
"""The limits that override a setting of the topic."""


def change(source: Source, key: str, limits: Mapping[str, Any]) -> Call:
    """A request that changes the named limits of one key. Raises TypeError and ValueError."""
    if not limits:
        raise TypeError(f"configure_key: name a limit: {', '.join(KeyLimits.__annotations__)}")
    fields: dict[str, Any] = {"key": key}
    for name, value in limits.items():
        if name == "paused_for":
            fields |= _pause_fields(to_seconds(value))
        elif name not in NAMES:
            raise TypeError(f"{name} is not a limit of a key. These are: {', '.join(KeyLimits.__annotations__)}")
        elif isinstance(value, float) and not math.isfinite(value):  # JSON would make it null, which resets the limit
            raise ValueError(f"{name}: {value} is not an integer. To exempt a key, give it a high limit")
        else:
            fields[name] = value
    return _change_all(source, [fields], force=None)


def _pause_fields(seconds: object) -> dict[str, Any]:
    if seconds is None:
        return {"paused": False}
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)):
        raise TypeError(f"paused_for: {not_seconds(seconds)}. math.inf pauses a key until None resumes it")
    if not seconds >= 0:
        raise ValueError(f"paused_for: {seconds:g} is not 0 or more seconds")
    return {"paused": True} if seconds == math.inf else {"paused_for_ms": to_ms(seconds)}


def restore(source: Source, keys: Sequence[LimitedKey]) -> Call:
    """A request that gives these keys the limits and the pauses that `stored` has returned."""
    changes = [
        {name: value for name, value in limited.items() if value is not None or name in NAMES}
        for limited in msgspec.to_builtins(keys)
    ]
    return _change_all(source, changes, force=True)


def _change_all(source: Source, changes: list[dict[str, Any]], *, force: bool | None) -> Call:
    # The changes stay dictionaries, because a KeyLimitsChange would leave out the None that resets a limit.
    request = ConfigureKeysRequest(
        topic=source.name,
        subscription=source.subscription,
        limits=cast("list[KeyLimitsChange]", changes),
        force=force,
        request_id=new_request_id(),
    )
    return call(request)


def stored(source: Source, key: str | None = None) -> Flow[StoredKeys]:
    """All keys that have limits or are paused, sorted; or only `key`."""
    found: dict[str, LimitedKey] = {}
    now_ms = 0
    cursor: str | None = ""
    while cursor is not None:
        request = KeyLimitsRequest(topic=source.name, subscription=source.subscription, key=key, cursor=cursor)
        page = msgspec.json.decode((yield call(request)).body, type=KeyLimitsPage)
        found |= {limited.key: limited for limited in page.limits}
        cursor, now_ms = page.cursor, now_ms or page.now_ms or 0
    return StoredKeys([found[name] for name in sorted(found)], now_ms)


def by_key(found: StoredKeys) -> dict[str, KeyLimits]:
    """The limits that are set, in the form that `configure_key` takes."""
    return {limited.key: _limits_of(limited, found.now_ms) for limited in found.keys}


def _limits_of(limited: LimitedKey, now_ms: int) -> KeyLimits:
    limits = cast(KeyLimits, {name: value for name in NAMES if (value := getattr(limited, name))})
    if limited.paused:
        limits["paused_for"] = (limited.paused_until_ms - now_ms) / 1000 if limited.paused_until_ms else math.inf
    return limits
