"""`rate_limit` in both clients. The server's tests have the rules of the window."""

import asyncio
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, RateVerdict, Simpul
from simpul.errors import FieldInvalid

DAY_S = 86400


def test_verdict_has_what_is_left_and_when_to_retry(sp: Simpul, name: Callable[[], str]) -> None:
    key = name()
    verdicts = [sp.rate_limit(key, limit=5, per=DAY_S, cost=3, request_id=key) for _ in range(2)]
    assert verdicts == [RateVerdict(allowed=True, remaining=2, retry_after=0)] * 2
    refused = sp.rate_limit(key, limit=5, per=DAY_S, cost=3)
    assert (bool(refused), refused.remaining, round(refused.retry_after / DAY_S)) == (False, 2, 1)
    assert sp.rate_limit(key, limit=6, per=DAY_S, cost=0).remaining == 3
    with pytest.raises(FieldInvalid, match="cost"):
        sp.rate_limit(key, limit=5, per=DAY_S, cost=6)


async def test_concurrent_calls_share_the_limit(asp: AsyncSimpul, name: Callable[[], str]) -> None:
    key = name()
    assert sum(map(bool, await asyncio.gather(*(asp.rate_limit(key, limit=7, per=DAY_S) for _ in range(20))))) == 7
