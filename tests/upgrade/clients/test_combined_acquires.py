"""A client of 0.12.0 remembers that a node has offered to combine acquires. Later nodes refuse such requests."""

import pytest

from tests.harness.nodes.releases import COMMITS, Release, require_commit
from tests.harness.support import PATIENT, ROOT, NodeProcess, redis_server, running, wait_until
from tests.upgrade.released_locks import released_locks


@pytest.mark.release
def test_client_that_remembers_an_offer_gets_its_locks_from_the_upgraded_node(tmp_path):
    require_commit(COMMITS["0.12.0"])
    release = Release(COMMITS["0.12.0"], tmp_path)
    with redis_server(tmp_path / "redis") as redis, released_locks(release.python_path) as client:
        node = release.install(NodeProcess(tmp_path, redis.url, **PATIENT))
        with running([node]):
            wait_until(lambda: client.hold_several([node.url])["granted"], "a combined grant")
            before = client.hold_several([node.url])

            assert node.stop() == 0
            node.command = NodeProcess.command
            node.install(ROOT)
            node.start()

            wait_until(lambda: client.hold_several([node.url])["sent"] > before["sent"], "a combined request")
            after = client.hold_several([node.url])
            assert after["granted"] == before["granted"]
            assert client.hold_several([node.url]) == after, "the node has made another offer"
