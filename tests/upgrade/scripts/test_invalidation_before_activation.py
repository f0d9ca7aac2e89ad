"""An invalidation by tag or prefix with a request id works while the active scripts cannot store its outcome."""

from pathlib import Path

import pytest

from tests.harness.nodes.edited_releases import upgrade
from tests.harness.nodes.releases import LATEST, Release, require_commit
from tests.harness.support import PATIENT, ROOT, NodeProcess, RedisServer, running


@pytest.mark.slow
def test_invalidation_with_a_request_id_removes_values_before_the_activation(
    tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, server: RedisServer
) -> None:
    require_commit(LATEST)
    node = Release(LATEST, tmp_path_factory.mktemp("release")).install(NodeProcess(tmp_path, server.url, **PATIENT))
    with running([node]):
        node.command = NodeProcess.command
        upgrade(node, ROOT)
        for field in ("tag", "prefix"):
            node.ok("/cache/put", key="user:1", value=1, tags=["user:"])
            assert node.ok("/cache/invalidate", request_id=field, **{field: "user:"})["invalidated"] == 1
