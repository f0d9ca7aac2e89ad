"""The receipt of a call that a rate limit has allowed, and the requests that correct its cost.

A receipt is JSON text with the request and the time of its admission. The TypeScript client has the same format.
"""

from __future__ import annotations

import hashlib
import weakref
from functools import partial
from typing import TypeVar

import msgspec

from simpul import api_types

UNCOUNTED = '{"uncounted":true}'
"""The receipt of a call that has passed during an outage."""
_admissions: dict[int, tuple[int, bytes, weakref.ref[WithReceipt]]] = {}
"""By the `id` of a live verdict: the time of its admission, its request, and a reference that removes this entry.

They are kept outside the verdict, because programs serialize verdicts for their users, and a request contains the key.
"""


class WithReceipt:
    """The base of verdicts. The receipt is no part of their state, so no serializer shows it, and no copy has it."""

    @property
    def receipt(self) -> str | None:
        """Text for `correct_rate_limit`, which contains the key. None if the call was refused."""
        if (admission := _admissions.get(id(self))) is None:
            return vars(self).get("receipt")
        admitted_ms, request_body, _ = admission
        return f'{{"admitted_ms":{admitted_ms},"request":{request_body.decode()}}}'

    @receipt.setter
    def receipt(self, value: str | None) -> None:
        # For a subclass that has its own field of this name.
        vars(self)["receipt"] = value

    @property
    def uncounted(self) -> bool:
        """Whether `fail_open` has let the call pass during an outage. `remaining` is then that of an unused limit."""
        return self.receipt == UNCOUNTED


Verdict = TypeVar("Verdict", bound=WithReceipt)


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
    # The callback gets the dead reference, which `pop` takes as its default.
    reference = weakref.ref(verdict, partial(_admissions.pop, id(verdict)))
    _admissions[id(verdict)] = admitted_ms or 0, request_body, reference


def mark_uncounted(verdict: Verdict) -> Verdict:
    vars(verdict)["receipt"] = UNCOUNTED  # verdicts are frozen
    return verdict


def corrections(receipt: str | None, cost: int, name: str | None) -> list[api_types.CorrectRateLimitRequest]:
    """One request for each of the limits with this name."""
    if receipt == UNCOUNTED:
        return []
    parsed = _parse(receipt)
    return [
        api_types.CorrectRateLimitRequest(
            key=parsed.request.key,
            per_ms=limit.per_ms,
            name=limit.name,
            admitted_ms=parsed.admitted_ms,
            change=cost - limit.cost,
            request_id=_correction_id(parsed, limit),
            admission_id=parsed.request.request_id if cost < limit.cost else None,
        )
        for limit in _select_limits(parsed.request, name)
    ]


def _parse(receipt: str | None) -> _Receipt:
    if receipt is None:
        raise ValueError(
            "receipt is None: the call was refused, or its verdict was copied or stored. "
            "Correct only allowed calls, and let a step return `verdict.receipt` instead of the verdict."
        )
    if not isinstance(receipt, str):
        raise TypeError(f"receipt: give `verdict.receipt`, not a {type(receipt).__name__}")
    try:
        return msgspec.json.decode(receipt, type=_Receipt, strict=False)  # nodes accept a cost such as 400.0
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
