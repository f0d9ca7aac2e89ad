"""`list_keys` and `ttl` of the cache."""

import math
from collections.abc import Callable

from simpul import AsyncSimpul, Simpul


def test_list_keys_returns_all_pages_and_takes_the_prefix_literally(sp: Simpul, name: Callable[[], str]) -> None:
    prefix = name()
    keys = sorted(f"{prefix}[*]é{number}" for number in range(1500))
    sp.put_many(dict.fromkeys([*keys, f"{prefix}*", f"{prefix}[x]"], 1), ttl=60)
    with sp.lock(f"{prefix}[*]lock"):
        assert sp.list_keys(f"{prefix}[*]") == keys
    assert sp.list_keys(f"{prefix}?") == []


async def test_ttl_reports_the_remaining_lifetime_and_changes_nothing(
    asp: AsyncSimpul, name: Callable[[], str]
) -> None:
    expiring, permanent = name(), name()
    version = await asp.put(expiring, 1, ttl=600)
    await asp.put(permanent, 1)
    assert 500 < await asp.ttl(expiring) <= 600
    assert (await asp.ttl(permanent), await asp.ttl(name())) == (math.inf, None)
    assert await asp.entry(expiring) == (1, version)
