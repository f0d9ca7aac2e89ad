"""Every way Redis can fail gives a typed error, and the node recovers by itself."""

import re
import socket
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEFAULT_FLAVOUR, NodeProcess, RedisServer, cluster, redis_server, wait_until

PUT = {"key": "k", "value": 1}


@pytest.fixture
def proxy(server: RedisServer) -> Iterator[Proxy]:
    thread = ProxyThread()
    yield Proxy(thread, server.port)
    thread.stop()


def put(node: NodeProcess) -> Any:
    return node.post("/cache/put", PUT)


def test_a_killed_redis_gives_503_and_a_restarted_one_serves_again(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        server.kill()
        refused = wait_until(lambda: (got := put(node)).status == 503 and got, "the loss to be noticed")
        assert refused.json["code"] == "store_unavailable"
        assert refused.headers["retry-after"] == "1"
        assert str(server.port) in refused.json["detail"]
        assert node.get("/readyz").status == 503
        assert node.get("/livez").status == 200
        server.start()
        wait_until(lambda: put(node).status == 200, "the node to serve again")
        wait_until(lambda: node.get("/readyz").status == 200, "the node to be ready")


def test_a_hung_redis_gives_504_outcome_unknown_within_the_timeout(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1, SIMPUL_STORE_TIMEOUT_MS="300") as (node,):
        server.pause()
        try:
            unknown = put(node)
            assert (unknown.status, unknown.json["code"]) == (504, "outcome_unknown")
            assert "did not respond" in unknown.json["detail"]
            assert unknown.json["retry"] == "same-id"
            wait_until(lambda: put(node).json["code"] == "store_unavailable", "the hung server to be given up")
        finally:
            server.resume()
        wait_until(lambda: put(node).status == 200, "the node to serve again")


def test_a_connection_cut_between_call_and_reply_gives_504_and_is_not_sent_again(
    tmp_path: Path, server: RedisServer, proxy: Proxy
) -> None:
    def publish() -> None:
        got.append(node.post("/queue/publish", {"topic": "jobs", "data": 1}))

    def messages() -> int:
        return sum(client.hlen(key) for key in client.scan_iter("simpul:*:messages:jobs"))

    with cluster(tmp_path, f"redis://127.0.0.1:{proxy.port}", nodes=1) as (node,), server.client() as client:
        got: list[Any] = []
        publish()  # the first message of a topic takes two calls
        proxy.mute()
        caller = threading.Thread(target=publish)
        caller.start()
        wait_until(lambda: messages() == 2, "Redis to have the message")
        proxy.heal()  # ends the connections whose replies were lost
        caller.join()
        assert (got[1].status, got[1].json["code"]) == (504, "outcome_unknown")
        wait_until(lambda: put(node).status == 200, "the node to serve again")
        assert node.get("/queue/jobs").json["ready"] == 2


@pytest.mark.slow
def test_a_loading_redis_is_distinguished_from_an_unreachable_one(tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR, "--appendonly", "yes") as server:
        with server.client() as client:
            # Slow to load: the server looks at its sockets after every 1024 commands, 0.3 s apart.
            pipe = client.pipeline(transaction=False)
            for number in range(10_000):
                pipe.set(f"ballast:{number}", "x" * 100)
            pipe.execute()
        with cluster(tmp_path, server.url, nodes=1) as (node,):
            server.kill()
            wait_until(lambda: put(node).status == 503, "the loss to be noticed")
            server.start("--key-load-delay", "300", wait=False)
            codes = set()

            def loaded() -> Any:
                answer = put(node)
                codes.add(answer.json.get("code"))
                return answer.status == 200

            wait_until(loaded, "Redis to have loaded")
            assert "store_loading" in codes


def test_a_full_redis_refuses_writes_with_503_and_still_serves_reads(tmp_path: Path, any_server: RedisServer) -> None:
    with cluster(tmp_path, any_server.url, nodes=1) as (node,), any_server.client() as client:
        put(node)
        client.config_set("maxmemory", "1mb")
        try:
            assert node.post("/lock/acquire", {"resource": "r", "owner": "o"}).status == 200, "a short lease passes"
            full = node.post("/queue/settings", {"topic": "t", "concurrency": 1})
            assert (full.status, full.json["code"]) == (503, "store_out_of_memory")
            assert [fault["concerns"] for fault in node.get("/cluster").json["wrong"]] == [["queues", "caches"]]
            assert [node.get(f"/readyz?part={part}").status for part in ("locks", "queues")] == [200, 503]
            assert node.post("/cache/get", {"key": "k", "consistency": "strong"}).json["value"] == 1
            assert node.get("/queues").json["topics"] == [], "topics can be listed while Redis is full"
            removed = [node.post("/cache/invalidate", {"prefix": prefix, "all": True}).json for prefix in ("[k]", "k")]
            assert [one["invalidated"] for one in removed] == [0, 1], "what frees memory needs none"
        finally:
            client.config_set("maxmemory", "0")
        wait_until(lambda: put(node).status == 200, "the node to see that there is room")


def refused_with(node: NodeProcess, code: str) -> bool:
    answer = put(node)
    assert answer.json.get("code") in (code, "store_unavailable", "outcome_unknown"), answer
    return bool(answer.json["code"] == code)


def test_a_primary_that_became_a_replica_gets_no_traffic(tmp_path: Path, server: RedisServer) -> None:
    with (
        redis_server(tmp_path / "other") as primary,
        cluster(tmp_path, server.url, nodes=1) as (node,),
        server.client() as client,
    ):
        client.replicaof("127.0.0.1", primary.port)
        # A background task may detect it first, and end the connection that the put waits on.
        wait_until(lambda: refused_with(node, "store_read_only"), "puts to be refused for it")
        wait_until(lambda: "slave" in node.get("/readyz").json.get("detail", ""), "the role to be seen")
        client.replicaof("NO", "ONE")
        wait_until(lambda: put(node).status == 200, "the node to serve again")
        assert node.get("/raft/state").json["generation"] == 2, "a replica costs no generation"


def test_flushed_scripts_are_reloaded_transparently(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,), server.client() as client:
        client.script_flush()
        assert put(node).status == 200


def test_a_node_starts_without_redis_and_serves_when_it_comes(tmp_path: Path) -> None:
    server = RedisServer(tmp_path / "redis")
    node = NodeProcess(tmp_path, server.url)
    try:
        node.start(ready=False)
        assert node.get("/readyz").json["code"] == "store_unavailable"
        server.start()
        wait_until(lambda: put(node).status == 200, "the node to find Redis")
    finally:
        node.stop()
        server.kill()


def test_redis_error_text_is_logged_and_not_sent_to_the_client(tmp_path: Path, server: RedisServer) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,), server.client() as client:
        lock = {"resource": "r", "owner": "o"}
        token = node.post("/lock/acquire", {**lock, "timeout": 10}).json["token"]
        (key,) = client.keys("simpul:*:lock:r")
        client.delete(key)
        client.lpush(key, "of another program")
        answer = node.post("/lock/renew", {**lock, "token": token})
        assert answer.status >= 500
        assert not re.search(rb"WRONGTYPE|user_script|simpul:", answer.body), answer.body
        assert "WRONGTYPE" in node.log.read_text()


def test_a_wrong_password_is_named(tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis", DEFAULT_FLAVOUR) as server:
        with server.client() as client:
            client.config_set("requirepass", "secret")
        node = NodeProcess(tmp_path, f"redis://:wrong@127.0.0.1:{server.port}/0")
        try:
            node.start(ready=False)
            wait_until(lambda: "the user and password in REDIS_URL" in node.get("/readyz").json["detail"], "the reason")
        finally:
            node.stop()
        right = NodeProcess(tmp_path, f"redis://:secret@127.0.0.1:{server.port}/0", NODE_ID="right")
        try:
            right.start()
            assert put(right).status == 200
        finally:
            right.stop()


def test_more_calls_than_the_bound_are_refused_before_they_are_sent(tmp_path: Path, server: RedisServer) -> None:
    patient = {"SIMPUL_STORE_WAIT_MS": "60000", "SIMPUL_STORE_TIMEOUT_MS": "60000"}
    with cluster(tmp_path, server.url, nodes=1, SIMPUL_STORE_IN_FLIGHT="100", **patient) as (node,):
        server.pause()
        try:
            body = b'{"key":"k","value":1}'
            request = b"POST /cache/put HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)
            waiting = [socket.create_connection(("127.0.0.1", node.port)) for _ in range(100)]
            for client in waiting:
                client.sendall(request)
            full = re.compile(rb"simpul_store_in_flight 1\d\d\.")  # the node's own calls come on top
            wait_until(lambda: full.search(node.get("/metrics").body), "the line to be full")
            busy = put(node)
            assert (busy.status, busy.json["code"]) == (503, "store_busy")
            for client in waiting:
                client.close()
        finally:
            server.resume()


def test_an_invalid_redis_url_fails_startup_and_names_the_setting(tmp_path: Path) -> None:
    node = NodeProcess(tmp_path, "http://127.0.0.1:1")
    with pytest.raises(AssertionError, match="REDIS_URL"):
        node.start(ready=False)
