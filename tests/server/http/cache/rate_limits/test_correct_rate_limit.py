"""/cache/correct-rate-limit over HTTP."""

from uuid import uuid4

import redis

from tests.harness.support import DEADLINE_S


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


def test_correction_needs_a_request_id_and_takes_it_from_the_idempotency_key_header(node):
    count = {"key": uuid4().hex, "per_ms": 86_400_000}
    verdict = node.ok("/cache/rate-limit", **count, limit=100, cost=90)
    refund = {**count, "admitted_ms": verdict["admitted_ms"], "change": -30}
    refusal = node.post("/cache/correct-rate-limit", refund).json
    assert (refusal["code"], refusal["field"]) == ("field_missing", "request_id")
    for _ in range(2):
        assert node.post("/cache/correct-rate-limit", refund, Idempotency_Key=count["key"]).json == {"applied": -30}
    assert node.ok("/cache/rate-limit", **count, limit=100, cost=0)["remaining"] == 40


def test_client_cannot_shorten_the_life_of_the_outcome_of_a_correction(loop_node):
    request_id = uuid4().hex
    charge = {"key": uuid4().hex, "per_ms": 86_400_000, "admitted_ms": 0, "change": 5, "request_id": request_id}
    response = loop_node.post("/cache/correct-rate-limit", charge, Simpul_Request_Id_Ttl_Ms="90000")
    assert response.json == {"applied": 5}
    with redis.Redis.from_url(loop_node.env["REDIS_URL"]) as client:
        (key,) = client.keys(f"*:outcome:{request_id}")
        assert client.ttl(key) > 600 - DEADLINE_S
