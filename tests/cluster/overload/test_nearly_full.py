"""One client cannot fill Redis until locks stop: what makes it grow is refused before that."""

from collections.abc import Callable
from itertools import count
from pathlib import Path

import pytest

from simpul_server.limits import LEASE_MS_SHORT
from tests.harness.metrics import metric
from tests.harness.redis.memory_levels import ballasted_node, filled_to, used_percent
from tests.harness.redis.redis_servers import ask
from tests.harness.support import Answer, RedisServer, wait_until

pytestmark = pytest.mark.slow

CODE = "store_nearly_full"


def until_refused(send: Callable[[int], Answer]) -> tuple[int, Answer]:
    """How many requests were accepted, and the first refusal."""
    return next((number, response) for number in count() if (response := send(number)).status != 200)


def test_endless_publisher_is_refused_at_the_limit_until_the_backlog_is_drained(
    tmp_path: Path, server: RedisServer
) -> None:
    def publish(_: int = 0) -> Answer:
        return node.post("/queue/publish", {"topic": "jobs", "data": "x" * 200_000})

    with ballasted_node(tmp_path, server) as node, filled_to(server, node, 70):
        published, refused = until_refused(publish)
        assert (refused.status, refused.json["code"], refused.json["retry"]) == (503, CODE, "later")
        assert 84 < used_percent(server) < 87
        assert metric(node, 'simpul_limits_met_total{limit="store_memory"}') == 1
        ready = node.get("/readyz").json
        assert (ready["locks"]["ok"], ready["queues"]["code"], ready["caches"]["code"]) == (True, CODE, CODE)
        (wrong,) = node.get("/cluster").json["wrong"]
        assert wrong["concerns"] == ["queues", "caches"]

        for _ in range(published):
            node.ok("/queue/ack", topic="jobs", receipt=node.ok("/queue/consume", topic="jobs")["receipt"])
        wait_until(lambda: publish().status == 200, "publishes to be accepted again")


def test_endless_long_leases_are_refused_while_short_ones_are_granted(tmp_path: Path, server: RedisServer) -> None:
    def lock(number: int, ttl_ms: int = 3_600_000) -> Answer:
        about = {"owner": "o" * 500, "metadata": "m" * 1_000, "ttl_ms": ttl_ms}
        return node.post("/lock/acquire", {"resource": f"{number}-{'r' * 500}", **about})

    with ballasted_node(tmp_path, server) as node, filled_to(server, node, 94):
        taken, refused = until_refused(lock)
        assert (refused.status, refused.json["code"], refused.json["retry"]) == (503, "long_lease_refused", "later")
        assert 94.5 < used_percent(server) < 97
        assert lock(taken, LEASE_MS_SHORT).status == 200
        several = {"resources": ["a", "b"], "owner": "o", "ttl_ms": LEASE_MS_SHORT + 1}
        assert node.post("/lock/acquire", several).json["code"] == "long_lease_refused"
        assert metric(node, 'simpul_limits_met_total{limit="lease_memory"}') == 2


def test_ack_that_changes_nothing_keeps_no_outcome_when_redis_is_nearly_full(
    tmp_path: Path, server: RedisServer
) -> None:
    body = {"topic": "empty", "receipts": ["1.1.1.a"], "then": "consume"}
    with ballasted_node(tmp_path, server) as node:
        node.ok("/queue/ack", **body, request_id="room", wait_ms=1)
        with filled_to(server, node, 87):
            node.ok("/queue/ack", **body, request_id="no room", wait_ms=1)
        assert [key.rpartition(b":")[2] for key in ask(server, "KEYS", "*:outcome:*")] == [b"room"]
