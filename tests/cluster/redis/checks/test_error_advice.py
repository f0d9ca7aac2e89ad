"""What `simpul check` and a node's log say when Redis or a sentinel refuses a login, a certificate or a command."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.cluster.redis.check_command import checked
from tests.harness.network.certificates import self_signed_certificate
from tests.harness.redis.redis_servers import Watched, ask
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, cluster, free_port, redis_server, wait_until

pytestmark = pytest.mark.slow


def test_check_names_sentinel_password_when_a_sentinel_refuses_the_login(tmp_path: Path) -> None:
    sentinel = Watched(tmp_path, DEFAULT_FLAVOUR).sentinels[0].start()
    url = f"redis+sentinel://:s3cret@127.0.0.1:{sentinel.port}/simpul"
    try:
        unneeded = checked(f"{url}?sentinel_password=wr0ng")
        ask(sentinel, "ACL", "SETUSER", "default", "resetpass", ">s3cret")
        missing, wrong = checked(url), checked(f"{url}?sentinel_password=wr0ng")
    finally:
        sentinel.kill()
    assert "REDIS_URL has no sentinel_password" in missing[1]
    assert "does not accept the sentinel_username and sentinel_password" in wrong[1]
    for exit_code, output in (unneeded, missing, wrong):
        assert (exit_code, "sentinel_password" in output) == (1, True), output
        assert "s3cret" not in output
        assert "wr0ng" not in output


@contextmanager
def tls_server(folder: Path, *options: str) -> Iterator[tuple[RedisServer, int]]:
    """A Redis and its TLS port. Its certificate is self-signed, and has only the name 127.0.0.1."""
    key, crt = self_signed_certificate(folder)
    port = free_port()
    files = ("--tls-cert-file", str(crt), "--tls-key-file", str(key), "--tls-ca-cert-file", str(crt))
    with redis_server(folder / "redis", "redis-7", "--tls-port", str(port), *files, *options) as server:
        yield server, port


@pytest.mark.needs_server("redis-7")
@pytest.mark.skipif(not shutil.which("openssl"), reason="no openssl to make a certificate with")
@pytest.mark.parametrize(("scheme", "path"), [("rediss", ""), ("rediss+sentinel", "/simpul"), ("rediss+cluster", "")])
def test_check_names_the_option_for_a_certificate_that_is_refused(tmp_path: Path, scheme: str, path: str) -> None:
    """The handshake fails before the kind of server matters."""
    with tls_server(tmp_path, "--tls-auth-clients", "no") as (_, port):
        exit_code, unknown_ca = checked(f"{scheme}://127.0.0.1:{port}{path}")
        _, wrong_name = checked(f"{scheme}://localhost:{port}{path}?ssl_ca_certs={tmp_path / 'crt.pem'}")
    assert (exit_code, "certificate verify failed" in unknown_ca, "ssl_ca_certs" in unknown_ca) == (1, True, True)
    assert ("ssl_check_hostname" in wrong_name, "ssl_ca_certs" in wrong_name) == (True, False), wrong_name


@pytest.mark.needs_server("redis-7")
@pytest.mark.skipif(not shutil.which("openssl"), reason="no openssl to make a certificate with")
def test_check_names_ssl_certfile_when_redis_requires_a_client_certificate(tmp_path: Path) -> None:
    with tls_server(tmp_path) as (_, port):
        url = f"rediss://127.0.0.1:{port}?ssl_ca_certs={tmp_path / 'crt.pem'}"
        exit_code, output = checked(url)
        assert (exit_code, "ssl_certfile" in output) == (1, True), output
        assert checked(f"{url}&ssl_certfile={tmp_path / 'crt.pem'}&ssl_keyfile={tmp_path / 'key.pem'}")[0] == 0


@pytest.mark.parametrize("error", ["MISCONF", "NOPERM"])
def test_a_lasting_refusal_of_ping_is_logged_once_and_when_it_ends(
    tmp_path: Path, server: RedisServer, error: str
) -> None:
    def calls(command: str, field: str) -> int:
        return int(ask(server, "INFO", "commandstats").get(f"cmdstat_{command}", {}).get(field, 0))

    with cluster(tmp_path, server.url, nodes=1) as (node,):
        wait_until(lambda: calls("subscribe", "calls"), "the subscription")
        if error == "MISCONF":
            (server.folder / "dump.rdb").mkdir()
            ask(server, "CONFIG", "SET", "save", "3600 1")
            ask(server, "BGSAVE")
        else:
            ask(server, "ACL", "SETUSER", "default", "-ping")
        wait_until(lambda: calls("ping", "rejected_calls") >= 3, "three refused pings")
        assert node.log.read_text().count(error) == 1
        ask(server, "CONFIG", "SET", "save", "")
        ask(server, "ACL", "SETUSER", "default", "+ping")
        wait_until(lambda: f"no longer replies with {error}" in node.log.read_text(), "the end to be logged")
        assert "subscription at" not in node.log.read_text()
        assert node.post("/queue/publish", {"topic": "t", "data": 1}).status == 200
