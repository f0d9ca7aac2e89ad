"""Three nodes that speak TLS to clients and to each other, and ask for keys."""

import json
import shutil
import signal
import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from cryptography.x509.oid import ExtendedKeyUsageOID
from simpul import Simpul
from simpul.errors import KeyMissing, KeyUnknown, ScopeMissing

from simpul_server.access.credential import Credential
from tests.harness.network.certificates import make_certificates, reissue, settings_of, trusting
from tests.harness.nodes.edited_releases import simpul
from tests.harness.nodes.encrypted_cluster import NEW, OLD, Encrypted, encrypted_cluster
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, call, free_port, redis_server, wait_until


@pytest.fixture
def encrypted(tmp_path: Path) -> Iterator[Encrypted]:
    with encrypted_cluster(tmp_path) as started:
        yield started


@pytest.mark.slow
def test_keys_secrets_and_certificates_are_replaced_while_clients_work(encrypted: Encrypted) -> None:
    key = encrypted.make_key("lock:use:a/", "queue:publish:a/")
    failures: list[BaseException] = []
    done, is_over = threading.Event(), threading.Event()

    def work(client: Simpul) -> None:
        number = 0
        try:
            while not is_over.is_set():
                with client.lock(f"a/{number % 7}", wait=30):
                    client.topic("a/b").publish(number)
                number += 1
                done.set()
        except BaseException as error:
            failures.append(error)
            done.set()

    with encrypted.client(key) as client:
        worker = threading.Thread(target=work, args=(client,))
        worker.start()
        try:
            for secrets in (f"{OLD} {NEW}", f"{NEW} {OLD}", NEW):
                encrypted.make_certificates()
                for node in encrypted.nodes:
                    node.env["SIMPUL_CLUSTER_SECRET"] = secrets
                    node.stop()
                    node.spawn()
                    node.wait_for("/readyz")
                done.clear()
                assert done.wait(DEADLINE_S)
                assert not failures
        finally:
            is_over.set()
            worker.join()
    assert not failures
    with encrypted.client(encrypted.make_key("lock:use:b/", root=NEW)) as other, other.lock("b/1"):
        pass


@pytest.mark.slow
def test_a_missing_permission_is_named_and_a_revoked_key_is_refused_by_all_nodes(encrypted: Encrypted) -> None:
    with encrypted.client(None) as nobody, pytest.raises(KeyMissing):
        nobody.topic("a").publish(1)
    key = encrypted.make_key("queue:publish:a/")
    with encrypted.client(key) as client:
        client.topic("a/b").publish(1)
        with pytest.raises(ScopeMissing) as refused:
            client.topic("b").publish(1)
        assert (refused.value.scope, refused.value.name) == ("queue:publish", "b")
    with encrypted.client(encrypted.make_key("lock:use:job")) as client:
        with pytest.raises(ScopeMissing) as refused, client.lock("job", once="2031"):
            pytest.fail("it begins work that cannot be noted")
        assert refused.value.scope.startswith("cache:")
    with encrypted.client(encrypted.make_key("queue:publish:c")) as client:
        client.topic("c", max_deliveries=3).publish(1)  # its settings stay as they are
    encrypted.ask("/access/revoke-key", json.dumps({"key_id": key.split("_")[1]}).encode(), OLD)
    for url in encrypted.urls:

        def is_refused(url: str = url) -> bool:
            with Simpul(url, key=key, tls=encrypted.trusted) as client:
                try:
                    client.topic("a/b").publish(1)
                except KeyUnknown:
                    return True
                return False

        wait_until(is_refused, f"{url} to refuse a revoked key")


def test_node_shutdown_does_not_wait_for_an_unfinished_tls_handshake(tmp_path: Path) -> None:
    make_certificates(tmp_path, "localhost")
    with redis_server(tmp_path / "redis") as server:
        port = free_port()
        url = f"https://localhost:{port}"
        node = NodeProcess(
            tmp_path, server.url, HTTP_PORT=str(port), SELF_URL=url, **settings_of(tmp_path, "localhost")
        )
        node.tls = trusting(tmp_path)
        node.start()
        received, sent = ssl.MemoryBIO(), ssl.MemoryBIO()
        client = node.tls.wrap_bio(received, sent, server_hostname="localhost")
        with socket.create_connection(("127.0.0.1", port)) as wire:
            with pytest.raises(ssl.SSLWantReadError):
                client.do_handshake()
            wire.sendall(sent.read())
            received.write(wire.recv(65536))
            client.do_handshake()
            node.signal(signal.SIGTERM)
            wait_until(lambda: is_refused(port), "the node to take no more connections")
            with suppress(OSError):
                wire.sendall(sent.read())  # the end of the handshake
            assert node.stop() == 0
        assert "exceeded" not in node.log.read_text()


def is_refused(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


@pytest.mark.release
def test_locks_survive_a_restart_of_the_leader_after_a_renewal_without_client_auth(encrypted: Encrypted) -> None:
    key, root = encrypted.make_key("lock:use:"), {"Authorization": f"Bearer {Credential.root(OLD)}"}
    reissue(encrypted.certs / "localhost.pem", usages=[ExtendedKeyUsageOID.SERVER_AUTH])

    def status() -> dict:
        return call(f"{encrypted.urls[0]}/cluster", "GET", None, root, encrypted.nodes[0].tls).json

    wait_until(lambda: sum("clientAuth" in found["detail"] for found in status()["early_warnings"]) == 3, "warnings")
    leader = encrypted.nodes[encrypted.urls.index(wait_until(lambda: status()["leader"], "a leader"))]
    leader.stop()
    leader.start(ready=False)
    wait_until(lambda: "uses a certificate that lacks" in leader.log.read_text(), "the warning at its start")
    with encrypted.client(key) as client, client.lock("a", ttl=600, wait=DEADLINE_S):  # so long a lease needs a leader
        pass
    encrypted.make_certificates()
    leader.wait_for("/readyz?part=locks")


@pytest.mark.release
def test_voter_with_an_empty_volume_names_its_disk_and_the_command_that_repairs_it(
    encrypted: Encrypted, monkeypatch: pytest.MonkeyPatch
) -> None:
    key, wiped = encrypted.make_key("lock:use:"), encrypted.nodes[0]
    wiped.stop()
    shutil.rmtree(wiped.env["SIMPUL_DATA"])
    wiped.start(ready=False)
    wait_until(lambda: wiped.get("/readyz").json["code"] == "node_disk_changed", "the cause")
    with encrypted.client(key) as client, client.lock("a", wait=DEADLINE_S):
        assert wiped.post("/lock/acquire", {}, Authorization=f"Bearer {key}").json["code"] == "keys_unconfirmed"

    for name in ("SELF_URL", "SIMPUL_CLUSTER_SECRET", "SIMPUL_TLS_NODES_CA"):  # a shell beside that node
        monkeypatch.setenv(name, wiped.env[name])
    status = simpul(ROOT, "status").stdout
    assert "replace-disk" in status
    assert "REDIS_URL" not in status
    command = wiped.get("/readyz").json["action"].split("`")[1].split()[1:]
    repaired = simpul(ROOT, *command)
    assert repaired.returncode == 0, repaired.stderr
    wiped.wait_for("/readyz?part=locks")
    assert "is not registered with disk" in simpul(ROOT, *command).stderr, "a repeat must not reject the new disk"
