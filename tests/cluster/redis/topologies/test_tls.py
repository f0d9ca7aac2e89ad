"""The shared connection works over TLS with a password, as redis-py set it up."""

import asyncio
import shutil
from pathlib import Path
from typing import Any

import pytest
import uvloop
from redis.asyncio import ConnectionPool

from simpul_server.settings.redis_url import Server
from simpul_server.store.connection import tls
from simpul_server.store.connection.dial import DialError, dial
from tests.cluster.redis.check_command import checked
from tests.harness.clients.traffic import use_every_operation
from tests.harness.network.certificates import self_signed_certificate
from tests.harness.redis.redis_servers import ask, redis_cluster, watched
from tests.harness.redis.shipped_redis import AS_SHIPPED
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, cluster, free_port, redis_server

pytestmark = [
    pytest.mark.needs_server("redis-7"),  # Debian's is built with TLS
    pytest.mark.skipif(not shutil.which("openssl"), reason="no openssl to make a certificate with"),
]
GIVEN_UP = 100


def test_every_primary_of_a_cluster_is_reached_over_tls_as_the_user_of_the_url(tmp_path: Path) -> None:
    key, crt = self_signed_certificate(tmp_path)
    files = {"--tls-cert-file": crt, "--tls-key-file": key, "--tls-ca-cert-file": crt}
    options = [part for option, file in files.items() for part in (option, str(file))]
    options += [
        "--tls-auth-clients",
        "no",
        "--tls-cluster",
        "yes",
        "--user",
        "app",
        "on",
        ">secret",
        "~*",
        "&*",
        "+@all",
    ]
    with redis_cluster(tmp_path / "redis", "redis-7", options=tuple(options), with_tls=True) as redis:
        url = f"rediss+cluster://app:secret@127.0.0.1:{redis.tls_ports[0]}?ssl_ca_certs={crt}"
        with cluster(tmp_path, url, nodes=1) as (node,):
            use_every_operation(node, "tls")
            up = [line for line in node.log.read_text().splitlines() if " is up: " in line]
            assert len(up) == 3
            assert all(any(f":{port} is up" in line for line in up) for port in redis.tls_ports)
            for server in redis.servers:
                users = [one["user"] for one in ask(server, "CLIENT LIST") if one["name"].startswith("simpul-n1")]
                assert set(users) == {"app"}


def test_cancelling_a_connection_attempt_is_not_an_internal_error(tmp_path: Path) -> None:
    """This happens with three sentinels: the node does not wait for the slowest."""
    key, crt = self_signed_certificate(tmp_path)
    server = RedisServer(tmp_path / "redis", "redis-7", "--tls-auth-clients", "no")
    port = free_port()
    files = ("--tls-cert-file", str(crt), "--tls-key-file", str(key), "--tls-ca-cert-file", str(crt))
    there = Server(f"127.0.0.1:{port}", f"rediss://127.0.0.1:{port}?ssl_ca_certs={crt}")
    reported: list[Any] = []

    async def give_up_often() -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(lambda _, context: reported.append(context))
        (await dial(there, client_name="first", timeout_s=DEADLINE_S)).close()
        began = loop.time()
        (await dial(there, client_name="timed", timeout_s=DEADLINE_S)).close()
        takes_s = loop.time() - began
        for number in range(GIVEN_UP):
            dialling = asyncio.ensure_future(dial(there, client_name="given-up", timeout_s=DEADLINE_S))
            await asyncio.wait([dialling], timeout=takes_s * number / GIVEN_UP)
            if not dialling.cancel():
                dialling.result().close()
        await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()}, return_exceptions=True)

    server.start("--tls-port", str(port), *files)
    try:
        uvloop.run(give_up_often())
    finally:
        server.kill()
    assert reported == []


@pytest.mark.slow
def test_certificates_are_read_once_and_again_when_their_file_was_replaced(tmp_path: Path) -> None:
    _, crt = self_signed_certificate(tmp_path)

    def context() -> Any:
        connection: Any = ConnectionPool.from_url(f"rediss://here?ssl_ca_certs={crt}").make_connection()  # type: ignore[no-untyped-call]
        asyncio.run(tls.prepare(connection))
        return connection.ssl_context.get()

    first = context()
    assert context() is first
    self_signed_certificate(tmp_path)
    assert context() is not first


def test_a_node_serves_over_tls_and_refuses_a_certificate_it_does_not_know(tmp_path: Path) -> None:
    key, crt = self_signed_certificate(tmp_path)
    server = RedisServer(tmp_path / "redis", "redis-7", "--requirepass", "secret", "--tls-auth-clients", "no")
    port, server.port = server.port, 0
    files = {"--tls-cert-file": crt, "--tls-key-file": key, "--tls-ca-cert-file": crt}
    server.start(
        "--tls-port", str(port), *(part for option, file in files.items() for part in (option, str(file))), wait=False
    )
    known = NodeProcess(tmp_path, f"rediss://:secret@127.0.0.1:{port}/0?ssl_ca_certs={crt}", NODE_ID="known")
    unknown = NodeProcess(tmp_path, f"rediss://:secret@127.0.0.1:{port}/0", NODE_ID="unknown")
    try:
        known.start()
        for number in range(50):
            assert known.post("/queue/publish", {"topic": "t", "data": "x" * 10_000}).status == 200, number
        assert len(known.post("/queue/consume", {"topic": "t", "max": 100}).json["messages"]) == 50
        assert known.stop() == 0
        assert checked(f"redis://:secret@127.0.0.1:{port}?ssl=true&ssl_cert_reqs=CERT_NONE")[0] == 0
        assert "certificate verify failed" in checked(f"redis://:secret@127.0.0.1:{port}?ssl=true")[1]
        assert "write rediss for redis" in checked(f"redis://:secret@127.0.0.1:{port}")[1]
        unknown.start(ready=False)
        refused = unknown.post("/cache/get", {"key": "k", "consistency": "strong"})
        assert (refused.status, refused.json["code"]) == (503, "store_unavailable")
    finally:
        for node in (known, unknown):
            if node.process is not None and node.process.poll() is None:
                node.stop()
        server.kill()


@pytest.mark.release
def test_sentinels_are_found_over_tls_however_long_the_certificates_take_to_read(tmp_path: Path) -> None:
    with watched(tmp_path / "redis", "redis-7", overrides=AS_SHIPPED) as redis:
        authority, many = tmp_path / "redis/ca.pem", tmp_path / "many.pem"
        many.write_text(authority.read_text() * 2_000)  # takes longer than the sentinels have to answer
        with cluster(tmp_path, redis.url.replace(str(authority), str(many)), nodes=1) as (node,):
            use_every_operation(node, "tls")
            assert "Traceback" not in node.log.read_text()


@pytest.mark.parametrize("name", ["DNS:localhost", "IP:127.0.0.1"])
def test_certificate_must_match_the_host_name_and_not_its_address(tmp_path: Path, name: str) -> None:
    key, crt = self_signed_certificate(tmp_path, name)
    port = free_port()
    files = ("--tls-cert-file", str(crt), "--tls-key-file", str(key), "--tls-ca-cert-file", str(crt))

    async def connect() -> None:
        server = Server(f"localhost:{port}", f"rediss://localhost:{port}?ssl_ca_certs={crt}")
        (await dial(server, client_name="test", timeout_s=DEADLINE_S)).close()

    with redis_server(tmp_path / "redis", "redis-7", "--tls-auth-clients", "no", "--tls-port", str(port), *files):
        if name == "DNS:localhost":
            uvloop.run(connect())
        else:
            with pytest.raises(DialError, match="Hostname mismatch"):
                uvloop.run(connect())
