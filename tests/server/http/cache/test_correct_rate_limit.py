"""/cache/correct-rate-limit over HTTP."""

from uuid import uuid4


def test_quota_refuses_further_calls_once_corrected_costs_have_used_it_up(node):
    count = {"key": uuid4().hex, "per_ms": 86_400_000}
    passed = 0
    for _ in range(10):
        verdict = node.ok("/cache/rate-limit", **count, limit=10_000)
        assert ("admitted_ms" in verdict) == verdict["allowed"]
        if verdict["allowed"]:
            passed += 1
            correction = {"admitted_ms": verdict["admitted_ms"], "change": 2999, "request_id": uuid4().hex}
            assert node.ok("/cache/correct-rate-limit", **count, **correction) == {"applied": 2999}
    assert passed == 4
