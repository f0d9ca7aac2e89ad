"""`simpul evalsha` takes the words that the first release took."""

from pathlib import Path

from tests.harness.clients.traffic import consume_all, run_by_hand
from tests.harness.support import RedisServer, cluster


def test_a_token_names_a_hold_and_a_publish_takes_several_messages(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        hold = "resource=r", "owner=o", f"token={node.ok('/lock/acquire', resource='r', owner='o')['token']}"
        assert run_by_hand(server.url, "lock.renew", *hold).startswith("ok")
        run_by_hand(server.url, "lock.release", *hold)
        assert not node.get("/lock/r").json["holders"]
        messages = [word for number in range(6) for word in (f"id={number}", f'data="ä{number}"')]
        run_by_hand(server.url, "queue.publish", "topic=t", *messages)
        assert consume_all(node, "t") == [f"ä{number}" for number in range(6)]
