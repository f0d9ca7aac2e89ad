"""A release whose script set is too large for the log."""

import pytest

from tests.harness.in_process.large_script_set import incompressible_comment
from tests.harness.nodes.edited_releases import release, scripts_of, stage
from tests.harness.support import PATIENT, founders, wait_until

pytestmark = pytest.mark.slow


def grown_release(folder, packed_bytes):
    line = "local version, numeral = redis.call("
    return release(folder / "grown", {"lua/cache/put.lua": ((line, incompressible_comment(packed_bytes) + line),)})


def test_readyz_of_a_new_cluster_gives_the_size_of_a_set_that_is_too_large(tmp_path, server):
    sources = grown_release(tmp_path, 400_000)
    (node,) = founders(tmp_path, server.url, 1, **PATIENT)
    node.install(sources)
    try:
        node.start(ready=False)
        wait_until(lambda: node.get("/readyz").json["code"] == "script_set_too_large", "the reason")
        for response in node.get("/readyz"), stage(node, scripts_of(sources)):
            assert response.status == 503
            assert "bytes when it is packed, and the limit is 523,264" in response.json["detail"]
        assert "Redis does not match" not in node.log.read_text()
    finally:
        node.stop()
