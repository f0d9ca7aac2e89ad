"""Writes through a node whose group may be failing over, and what its status says about that group."""

import shutil

from tests.harness.redis.replication_group import server_states
from tests.harness.support import wait_until


def publish(node, message_id):
    """Retries until the message is acknowledged."""
    message = {"topic": "t", "data": 1, "id": message_id}
    wait_until(lambda: node.post("/queue/publish", message).status == 200, f"the message {message_id} to be stored")


def message_ids(node):
    wait_until(lambda: node.post("/queue/peek", {"topic": "t"}).status == 200, "the topic to be readable")
    return [message["id"] for message in node.ok("/queue/peek", topic="t")["messages"]]


def acquire(node):
    """Returns the fields that renew the hold."""
    request = {"resource": "r", "owner": "alice", "ttl_ms": 600_000, "request_id": "first"}
    wait_until(lambda: node.post("/lock/acquire", request).status == 200, "the lock")
    return {"resource": "r", "owner": "alice", "token": node.ok("/lock/acquire", **request)["token"]}


def require_held(node, hold):
    def renewal():
        response = node.post("/lock/renew", {**hold, "ttl_ms": 600_000})
        return response.status < 500 and response

    assert wait_until(renewal, "a verdict on the lock").status == 200


def wait_for_text(node, section, text):
    """Waits until this section of GET /cluster has the text, and returns the whole section as text."""

    def shown():
        found = str(node.get("/cluster").json[section])
        return text in found and found

    return wait_until(shown, f"the status to say {text!r}")


def wait_for_state(node, server, state):
    wait_until(lambda: server_states(node)[server.address] == state, f"{server.address} to be {state}")


def cut_power(servers):
    """No server outlives another, so the leader can decide nothing in between."""
    for server in servers:
        server.pause()
    for server in servers:
        server.kill()


def wait_until_on_disk(server):
    """After a full copy, a replica writes its append-only file anew."""

    def is_written():
        info = server.info("persistence")
        return not (info["aof_rewrite_in_progress"] or info["aof_rewrite_scheduled"])

    wait_until(is_written, f"the append-only file of {server.address}")


def move_volume_aside(server):
    return shutil.move(server.folder, server.folder.with_suffix(".aside"))


def restore_volume(server, aside):
    server.kill()
    shutil.rmtree(server.folder)
    shutil.move(aside, server.folder)
    server.start()
