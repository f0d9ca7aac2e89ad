"""`key_hold`, which layout 10 added, also applies to the jobs that 0.11.0 has suspended."""

from pathlib import Path

import pytest

from tests.harness.nodes.edited_releases import upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import ROOT, NodeProcess, RedisServer, running, wait_until


@pytest.mark.slow
def test_key_hold_frees_the_slots_of_jobs_that_0_11_0_suspended(tmp_path: Path, server: RedisServer) -> None:
    node = Release(COMMITS["0.11.0"], tmp_path).install(NodeProcess(tmp_path / "node", server.url))

    def counts() -> list[int]:
        state = node.get("/queue/documents").json
        return [state["delayed"], state["ready"], state["waiting"]]

    with running([node]):
        node.ok("/queue/settings", topic="documents", key_concurrency=2)
        node.ok("/queue/publish", topic="documents", messages=[{"data": number, "key": "acme"} for number in range(6)])
        for job in node.ok("/queue/consume", topic="documents", max=10)["messages"]:
            node.ok("/queue/suspend", topic="documents", receipt=job["receipt"], name="approval", kind="wait")

        node.command = NodeProcess.command
        upgrade(node, ROOT)
        assert counts() == [2, 0, 4]
        node.ok("/queue/settings", topic="documents", key_hold="while_running")
        wait_until(lambda: counts() == [2, 2, 2], "the suspended jobs to free their slots")
