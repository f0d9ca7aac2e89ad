"""The nginx of docs/operate/secure.md in front of a node: clients can work, and operators' paths are closed."""

import http.client
import json
import shutil
import ssl
import subprocess
from collections.abc import Iterator
from itertools import islice
from typing import Any, NamedTuple

import pytest

from simpul_server.catalog import OPERATIONS, READS
from simpul_server.limits import BODY_BYTES_MAX, LOCK_WAIT_S_MAX
from simpul_server.settings.definitions import SETTINGS
from tests.cluster.redis.test_tls import certificate
from tests.docs.pages import page
from tests.harness.support import DEADLINE_S, NodeProcess, free_port, redis_server, shared_cluster, wait_until

HOST = "simpul.example.org"
CONF = next(block.text for block in page("docs/operate/secure.md").blocks if "proxy_pass" in block.text)
CLOSED = (
    "/access",
    "/audit",
    "/history",
    "/tenants",
    "/cluster",
    "/nodes",
    "/scripts",
    "/raft",
    "/caches",
    "/metrics",
    "/openapi.json",
    "/health",
    "/livez",
)
CLOSED_OPERATIONS = (
    "/lock/force-release",
    *(f"/queue/{one}" for one in ("delete", "import", "kick", "pause", "purge", "settings")),
)
ALICE = {"Authorization": "Basic YWxpY2U6c2VjcmV0"}


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]
    body: bytes

    @property
    def is_of_the_node(self) -> bool:
        """An error page of nginx is HTML."""
        return "html" not in self.headers["Content-Type"]


class Proxy(NamedTuple):
    port: int
    node: NodeProcess

    def connect(self) -> http.client.HTTPSConnection:
        context = ssl._create_unverified_context()  # noqa: S323
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=DEADLINE_S, context=context)

    def ask(self, method: str, path: str, body: Any = None, **headers: str) -> Reply:
        connection = self.connect()
        try:
            data = body if isinstance(body, bytes | None) else json.dumps(body).encode()
            connection.request(method, path, data, {"Host": HOST, **ALICE, **headers})
            answer = connection.getresponse()
            return Reply(answer.status, dict(answer.getheaders()), answer.read())
        finally:
            connection.close()


@pytest.fixture(scope="module")
def proxy(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Proxy]:
    nginx = shutil.which("nginx") or shutil.which("/usr/sbin/nginx")
    if nginx is None:
        pytest.skip("no nginx on this machine (Debian: nginx-light)")
    folder, port = tmp_path_factory.mktemp("proxy"), free_port()
    key, crt = certificate(folder)
    (folder / "users").write_text("alice:{PLAIN}secret\n")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, 1, SIMPUL_HOSTS=HOST) as (node,):
        conf = CONF.replace("10.0.0.1:8001", f"127.0.0.1:{node.port}").replace("listen 443", f"listen 127.0.0.1:{port}")
        for shown, real in {"simpul.crt": crt, "simpul.key": key, "simpul.users": folder / "users"}.items():
            conf = conf.replace(f"/etc/nginx/{shown}", str(real))
        conf = "".join(line for line in conf.splitlines(keepends=True) if "server 10.0.0" not in line)
        kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
        own = "".join(f"{kind}_temp_path {folder}/{kind};\n" for kind in kinds)
        (folder / "nginx.conf").write_text(
            f"daemon off; user root; pid {folder}/pid; error_log {folder}/error.log;\n"
            f"events {{}}\nhttp {{\naccess_log off;\n{own}{conf}}}\n"
        )
        running = subprocess.Popen([nginx, "-p", str(folder), "-c", str(folder / "nginx.conf")])
        made = Proxy(port, node)

        def answers() -> bool:
            assert running.poll() is None, (folder / "error.log").read_text()
            try:
                return made.ask("GET", "/readyz").status == 200
            except OSError:
                return False

        try:
            wait_until(answers, "nginx")
            yield made
        finally:
            running.terminate()
            running.wait()


def test_proxy_forwards_names_bodies_and_same_origin_requests_unchanged(proxy: Proxy) -> None:
    request = {"resource": "a/b//c %2Fé", "owner": "o"}
    assert proxy.ask("POST", "/lock/acquire", request, Origin=f"https://{HOST}").status == 200
    foreign = proxy.ask("POST", "/lock/acquire", request, Origin="https://else.example.org")
    assert json.loads(foreign.body)["code"] == "origin_foreign"
    shown = proxy.ask("GET", "/lock/a%2Fb%2F%2Fc%20%252F%C3%A9")
    assert json.loads(shown.body)["holders"][0]["owner"] == "o"
    largest = proxy.ask("POST", "/queue/publish", b" " * BODY_BYTES_MAX)
    assert (largest.status, largest.is_of_the_node) == (400, True)


def test_proxy_refuses_unauthenticated_clients(proxy: Proxy) -> None:
    assert proxy.ask("GET", "/readyz", Authorization="").status == 401


def test_proxy_blocks_operator_paths_in_every_spelling(proxy: Proxy) -> None:
    for method, path in [*(("POST", one.path) for one in OPERATIONS), *(("GET", one.path) for one in READS)]:
        is_closed = path in CLOSED_OPERATIONS or path.startswith(CLOSED)
        if path == "/events":
            continue  # it does not end
        assert proxy.ask(method, path, b"{}" if method == "POST" else None).is_of_the_node is not is_closed, path
    for way in ("/cluster//settings", "/%63luster/settings", "/lock/../cluster/settings", "/lock/%66orce-release"):
        assert proxy.ask("POST", way, {"name": "quarantine", "value": 0}).status == 404, way
    through_a_name = proxy.ask("POST", "/lock/%2e%2e%2fcluster/settings", {"name": "quarantine", "value": 0})
    assert through_a_name.status in (400, 404)


def test_a_client_that_leaves_while_it_waits_is_granted_nothing(proxy: Proxy) -> None:
    assert proxy.ask("POST", "/lock/acquire", {"resource": "left", "owner": "one"}).status == 200
    leaving = proxy.connect()
    request = json.dumps({"resource": "left", "owner": "two", "timeout": 300}).encode()
    leaving.request("POST", "/lock/acquire", request, {"Host": HOST, **ALICE})
    wait_until(lambda: waiting(proxy) == 1, "the request to wait")
    leaving.close()
    wait_until(lambda: waiting(proxy) == 0, "the node to notice the disconnect")


def waiting(proxy: Proxy) -> int:
    return len(proxy.node.get("/lock/left").json["waiters"])


def test_proxy_does_not_buffer_events(proxy: Proxy) -> None:
    watching = proxy.connect()
    watching.request("GET", "/events?lock=seen", headers={"Host": HOST, **ALICE})
    stream = watching.getresponse()
    assert stream.readline() == b"retry: 1000\n"
    assert proxy.ask("POST", "/lock/acquire", {"resource": "seen", "owner": "o"}).status == 200
    assert b"event: granted\n" in islice(stream, 20)
    watching.close()


def test_documented_proxy_limits_match_those_of_the_node() -> None:
    numbers = dict(line.strip(" ;").rsplit(" ", 1) for line in CONF.splitlines() if line.endswith(("s;", "m;")))
    idle_ms = next(int(setting.default) for setting in SETTINGS if setting.env == "SIMPUL_IDLE_MS")
    assert int(numbers["proxy_read_timeout"].strip("s")) >= LOCK_WAIT_S_MAX + 2
    assert int(numbers["keepalive_timeout"].strip("s")) * 1000 < idle_ms
    assert int(numbers["client_max_body_size"].strip("m")) << 20 == BODY_BYTES_MAX
