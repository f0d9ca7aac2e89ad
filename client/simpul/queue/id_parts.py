"""Splits the ids of a purge, a redrive or a kick into requests."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from simpul.common.arguments.require_list import require_list
from simpul.error import SimpulError
from simpul.transport.earlier_attempts import restate_effect

_IDS_MAX = 1000


def parts_of(ids: Iterable[str]) -> list[list[str]]:
    """At least one part. No id is in two parts, or a message that dies again could be redriven twice."""
    if isinstance(ids, Mapping) and ("ids" in ids or "id" in ids):  # any other mapping may be keyed by the ids
        raise TypeError('ids: this is a dictionary of options. Pass only the list, as in ["reminder-7"]')
    given = require_list("ids", ids)
    if len(given) <= _IDS_MAX:
        return [given]
    distinct = list(dict.fromkeys(given))
    return [distinct[start : start + _IDS_MAX] for start in range(0, len(distinct), _IDS_MAX)]


def add_progress(error: SimpulError, field: str, done: int) -> None:
    """Let an error say what the earlier requests of its call have done. `field`: purged, redriven or kicked."""
    if done:
        restate_effect(error)
        detail = f"{done} message(s) were {field}, and then a request failed: {error.detail}"
        error._reword(detail, fields={**error.fields, field: done})
