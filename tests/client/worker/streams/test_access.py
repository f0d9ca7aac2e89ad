"""Streams under the quota of a tenant. tests/server/http/test_access.py checks the scopes of each operation."""

from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait

import pytest

from simpul_server.access.credential import Credential
from tests.harness.support import DEADLINE_S, NodeProcess


@pytest.mark.slow
def test_waiting_readers_count_against_the_quota_of_their_tenant(
    nodes: list[NodeProcess], name: Callable[[], str]
) -> None:
    node, tenant, key = nodes[0], name(), Credential.make()
    job, headers = {"topic": f"{tenant}/t", "id": "j"}, {"Authorization": f"Bearer {key}"}
    node.ok("/access/set-tenant", tenant=tenant, prefix=f"{tenant}/", parked_max=1)
    scopes = [f"queue:read:{tenant}/", f"queue:consume:{tenant}/"]
    node.ok("/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=scopes, tenant=tenant)
    node.ok("/queue/publish", **job, data=1, keep_finished_ms=600_000)
    receipt = node.ok("/queue/consume", topic=job["topic"], visibility_ms=600_000)["receipt"]
    with ThreadPoolExecutor(2) as pool:
        readers = [pool.submit(node.post, "/queue/read-stream", {**job, "wait_ms": 60_000}, **headers) for _ in "ab"]
        (refused,), (waiting,) = wait(readers, DEADLINE_S, FIRST_COMPLETED)
        assert refused.result().json["code"] == "quota_exceeded"
        assert node.post("/queue/read-stream", job, **headers).json["items"] == []
        emitted = {"topic": job["topic"], "receipt": receipt, "number": 1, "items": [{"value": 1}]}
        assert node.post("/queue/emit", emitted, **headers).json == {"dropped": False}
        assert [item["value"] for item in waiting.result().json["items"]] == [1]
