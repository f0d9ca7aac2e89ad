"""The receipt of a call that a rate limit has allowed, and the requests that correct its cost.

A receipt is JSON text with the request and the time of its admission. The TypeScript client has the same format.
"""

from __future__ import annotations

import hashlib
from typing import Any

import msgspec

from simpul import api_types


class WithReceipt:
    """The base of verdicts. Programs unpack them and send them to their users, so the receipt, which contains the key,
    is in a slot: `astuple`, `asdict` and `vars` leave it out."""

    __slots__ = ("_receipt",)

    @property
    def receipt(self) -> str | None:
        """Text for `correct_rate_limit`, which contains the key. None if the call was refused."""
        return getattr(self, "_receipt", None)

    # By default, `copy` and `pickle` assign to the slot, which a frozen dataclass refuses.
    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_receipt": self.receipt}

    def __setstate__(self, state: dict[str, Any]) -> None:
        for name, value in state.items():
            object.__setattr__(self, name, value)


class _Limit(msgspec.Struct):
    per_ms: int
    cost: int = 1
    name: str | None = None


class _Request(msgspec.Struct):
    """The request of `rate_limits` has `limits`, and that of `rate_limit` has `per_ms` and `cost`."""

    key: str
    request_id: str
    limits: list[_Limit] = []
    per_ms: int = 0
    cost: int = 1


class _Receipt(msgspec.Struct):
    admitted_ms: int
    request: _Request


def attach_receipt(verdict: WithReceipt, request_body: bytes, admitted_ms: int | None) -> None:
    receipt = msgspec.json.encode({"admitted_ms": admitted_ms or 0, "request": msgspec.Raw(request_body)})
    object.__setattr__(verdict, "_receipt", receipt.decode())


def corrections(receipt: str | None, cost: int, name: str | None) -> list[api_types.CorrectRateLimitRequest]:
    """One request for each of the limits with this name."""
    parsed = _parse(receipt)
    return [
        api_types.CorrectRateLimitRequest(
            key=parsed.request.key,
            per_ms=limit.per_ms,
            name=limit.name,
            admitted_ms=parsed.admitted_ms,
            change=cost - limit.cost,
            request_id=_correction_id(parsed, limit),
        )
        for limit in _select_limits(parsed.request, name)
    ]


def _parse(receipt: str | None) -> _Receipt:
    if receipt is None:
        raise ValueError(
            "receipt is None: the call was refused, or its verdict was stored as JSON. "
            "Correct only allowed calls, and let a step return `verdict.receipt` instead of the verdict."
        )
    if not isinstance(receipt, str):
        raise TypeError(f"receipt: give `verdict.receipt`, not a {type(receipt).__name__}")
    try:
        return msgspec.json.decode(receipt, type=_Receipt)
    except msgspec.DecodeError:
        raise ValueError("receipt: this is no receipt of a rate limit. Give `verdict.receipt` unchanged.") from None


def _select_limits(request: _Request, name: str | None) -> list[_Limit]:
    limits = request.limits or [_Limit(request.per_ms, request.cost)]
    names = sorted({limit.name for limit in limits if limit.name})
    if name is None:
        # A forgotten name must not charge tokens to a limit of requests.
        if len({(limit.name, limit.cost) for limit in limits}) > 1:
            raise ValueError(
                "The limits of this call differ in name or cost. Give the limit to correct a name, "
                f"and pass it as `name`. The call's names are {names}."
            )
        return limits
    if name not in names:
        raise ValueError(f"name: the call had no limit {name!r}. Its names are {names}.")
    return [limit for limit in limits if limit.name == name]


def _correction_id(receipt: _Receipt, limit: _Limit) -> str:
    """Every program derives the same id from a receipt, so each limit is corrected once."""
    parts = (receipt.request.request_id, receipt.request.key, receipt.admitted_ms, limit.per_ms, limit.name or "")
    return hashlib.sha256("\n".join(map(str, parts)).encode()).hexdigest()[:32]
