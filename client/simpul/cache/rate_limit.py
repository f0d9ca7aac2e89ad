"""Rate limits that hold over all nodes."""

from __future__ import annotations

from dataclasses import dataclass

import msgspec

from simpul import api_types
from simpul.common.name_template import fitted
from simpul.common.payload import plain
from simpul.common.seconds import Seconds, to_ms
from simpul.errors import NotFound, ScriptAbsent
from simpul.transport.call import Flow, call
from simpul.transport.request_id import new_request_id


@dataclass(frozen=True)
class RateVerdict:
    """The result of `rate_limit`. It is true if the call is allowed."""

    allowed: bool
    remaining: int
    """How much of the limit is left after this call."""
    retry_after: float
    """Seconds until a refused call fits, if nobody else uses the limit. 0 if it is allowed."""

    def __bool__(self) -> bool:
        return self.allowed


def rate_limit(key: str, limit: int, per: Seconds, cost: int, request_id: str | None) -> Flow[RateVerdict]:
    request = api_types.RateLimitRequest(
        key=_fitted_key(key),
        limit=limit,
        per_ms=to_ms(per),
        cost=None if cost == 1 else cost,
        request_id=new_request_id() if request_id is None else request_id,
    )
    try:
        reply = yield call(request) if request_id is None else call(request).with_reused_id()
    except (NotFound, ScriptAbsent) as error:
        error.add_note("rate_limit needs release 0.6.0 on all nodes. Upgrade them.")
        raise
    verdict = msgspec.json.decode(reply.body, type=api_types.RateVerdict)
    return RateVerdict(verdict.allowed, verdict.remaining, verdict.retry_after_ms / 1000)


def _fitted_key(key: str) -> str:
    """The same key as in the TypeScript client, where an unpaired surrogate becomes U+FFFD."""
    if not isinstance(text := plain(key), str):
        return key  # such as a UUID, which the encoder writes as text
    return fitted(text if text.isascii() else text.encode("utf-16", "surrogatepass").decode("utf-16", "replace"))
