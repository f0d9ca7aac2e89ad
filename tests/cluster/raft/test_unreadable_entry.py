"""A log with an entry that is no command ends the node, which says what to do; that brings the data back."""

from dataclasses import replace
from pathlib import Path

import pytest

from simpul_server.raft.disk.storage import Identity, Save, Storage
from simpul_server.raft.messages import Entry, EntryKind
from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, cluster, wait_until


def append(node: NodeProcess, data: bytes) -> int:
    """Put a committed entry into the log of a node that does not run. Returns its index."""
    storage = Storage(next(Path(node.env["SIMPUL_DATA"]).glob("raft-*.sqlite3")))
    try:
        known = storage.load(Identity("simpul", node.url, "n1", (node.url,), "")).stored
        index = known.entries[-1].index + 1
        entry = Entry(known.hard_state.term, index, data, EntryKind.NORMAL)
        storage.save([Save(replace(known.hard_state, commit=index), None, (entry,))])
    finally:
        storage.close()
    return index


@pytest.mark.slow
def test_an_unreadable_log_entry_is_reported_with_the_recovery_page(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        held = node.post("/lock/acquire", {"resource": "r", "owner": "o", "ttl_ms": 60_000}).json
        node.stop()
        index = append(node, b"no command")
        for _ in range(2):
            node.spawn()
            assert node.process
            assert node.process.wait(DEADLINE_S) != 0
        log = node.log.read_text()
        assert f"entry {index} of the log" in log
        heading = "An entry that no release can read"
        assert heading in log
        assert page("docs/operate/nodes.md").section(heading)

        Path(node.env["SIMPUL_DATA"]).rename(tmp_path / "moved away")
        node.start(ready=False)
        refused = wait_until(lambda: node.get("/readyz").json.get("cluster_id"), "the name of the old cluster")
        assert node.post("/cluster/adopt", {"cluster_id": refused, "quarantine_ms": 0}).status == 200
        node.wait_for("/readyz")
        renewed = node.post("/lock/renew", {"resource": "r", "owner": "o", "token": held["token"]})
        assert renewed.json["renewed"]
