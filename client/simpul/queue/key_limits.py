"""Requests about the limits of single ordering keys, which override those of their topic."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import Any, TypedDict, cast

import msgspec

from simpul.api_types import ConfigureKeysRequest, KeyLimitsChange, KeyLimitsPage, KeyLimitsRequest, LimitedKey
from simpul.queue.message import Source
from simpul.transport.call import Call, Flow, call
from simpul.transport.request_id import new_request_id


class KeyLimits(TypedDict, total=False):
    """The limits of one ordering key. Where it has none, the topic's setting applies."""

    key_concurrency: int | None
    """How many messages with this key may be in flight at a time."""
    key_rate: int | None
    """No more than this many messages with this key are delivered in any `per` seconds of the topic."""


NAMES = tuple(KeyLimits.__annotations__)


def change(source: Source, key: str, limits: Mapping[str, Any]) -> Call:
    """A request that changes the named limits of one key. Raises TypeError and ValueError."""
    if not limits:
        raise TypeError(f"configure_key: name a limit: {', '.join(NAMES)}")
    for name, value in limits.items():
        if name not in NAMES:
            raise TypeError(f"{name} is not a limit of a key. These are: {', '.join(NAMES)}")
        if isinstance(value, float) and not math.isfinite(value):  # JSON would make it null, which resets the limit
            raise ValueError(f"{name}: {value} is not an integer. To exempt a key, give it a high limit")
    return _change_all(source, [{"key": key, **limits}], force=None)


def restore(source: Source, keys: Sequence[LimitedKey]) -> Call:
    """A request that gives these keys exactly the limits that `stored` has returned."""
    return _change_all(source, msgspec.to_builtins(keys), force=True)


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


def stored(source: Source, key: str | None = None) -> Flow[list[LimitedKey]]:
    """All keys that have limits, sorted; or only `key`."""
    found: dict[str, LimitedKey] = {}
    cursor: str | None = ""
    while cursor is not None:
        request = KeyLimitsRequest(topic=source.name, subscription=source.subscription, key=key, cursor=cursor)
        page = msgspec.json.decode((yield call(request)).body, type=KeyLimitsPage)
        found |= {limited.key: limited for limited in page.limits}
        cursor = page.cursor
    return [found[name] for name in sorted(found)]


def by_key(keys: Sequence[LimitedKey]) -> dict[str, KeyLimits]:
    """The limits that are set, in the form that `configure_key` takes."""
    return {
        limited.key: cast(KeyLimits, {name: value for name in NAMES if (value := getattr(limited, name))})
        for limited in keys
    }
