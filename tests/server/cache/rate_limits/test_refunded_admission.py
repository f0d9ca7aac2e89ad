"""A refund finds the outcome of its admission among the request ids of its own client."""

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.names import request_id_of
from simpul_server.api.scope import Access


class ShopCaller(Caller):
    access = Access("key", (), client="shop")


@pytest.mark.parametrize(("admitted_client", "remaining"), [("shop", 6), ("other", 10)])
async def test_refund_makes_only_the_request_id_of_its_own_client_count_again(direct_node, admitted_client, remaining):
    count = {"key": "k", "per_ms": 3_600_000}
    admission = {**count, "limit": 10, "cost": 4, "request_id": request_id_of(admitted_client, "job")}
    verdict = await direct_node.ask("/cache/rate-limit", **admission)
    refund = {**count, "admitted_ms": verdict["admitted_ms"], "change": -4, "request_id": "refund"}
    await direct_node.ask("/cache/correct-rate-limit", ShopCaller(), **refund, admission_id="job")
    assert await direct_node.ask("/cache/correct-rate-limit", **refund) == {"applied": -4}, "it is the same correction"
    await direct_node.ask("/cache/rate-limit", **admission)
    assert (await direct_node.ask("/cache/rate-limit", **count, limit=10, cost=0))["remaining"] == remaining
