"""The nginx of docs/operate/secure.md in front of a node: clients can work, and operators' paths are closed."""

import json
import re
import sys
from collections.abc import Iterator
from contextlib import closing
from itertools import islice
from pathlib import Path

import pytest
from simpul import api_types
from simpul.transport.call import Call, read
from simpul.transport.lost_waits import WaitCheck
from simpul.transport.verdict import foreign_error

from simpul_server.catalog import OPERATIONS, READS
from simpul_server.limits import BODY_BYTES_MAX, LOCK_WAIT_S_MAX
from simpul_server.settings.definitions import SETTINGS
from tests.client.transport.programs import command_of, started
from tests.harness.manual_pages import page
from tests.harness.network.nginx import ALICE, CONF, HOST, Proxy, nginx_before
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import ROOT, redis_server, shared_cluster, wait_until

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
)
CLOSED_OPERATIONS = {operation.path for operation in OPERATIONS if operation.proxy_rule == "closed"}


@pytest.fixture(scope="module")
def proxy(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Proxy]:
    folder = tmp_path_factory.mktemp("proxy")
    with (
        redis_server(folder / "redis") as server,
        shared_cluster(folder, server.url, 1, SIMPUL_HOSTS=HOST) as (node,),
        nginx_before(node, folder, [node.port] * 3) as running,
    ):
        yield running


@pytest.mark.slow
def test_readme_program_runs_through_the_proxy(proxy: Proxy, tmp_path: Path) -> None:
    source = next(block.text for block in page("README.md").blocks if block.text.startswith("# shop.py"))
    source, replaced = re.subn(r'Simpul\("[^"]*"\)', "Simpul()", source)
    assert replaced == 1
    (tmp_path / "shop.py").write_text(source)
    with started([sys.executable, "-u", "shop.py"], tmp_path, proxy.url, SSL_CERT_FILE=str(proxy.authority)) as shop:
        shop.wait_until(lambda: "writing the report of" in shop.output, "the job")
        assert shop.stop() == 0
    assert "Simpul node" not in shop.output
    topic = proxy.node.get("/queue/reports").json
    assert (topic["settings"]["max_deliveries"], topic["ready"], topic["inflight"]) == (10, 0, 0)


def test_only_these_paths_of_the_clients_are_closed(proxy: Proxy) -> None:
    files = [*(ROOT / "client/simpul").rglob("*.py"), *(ROOT / "client/js/src").rglob("*.ts")]
    source = "".join(file.read_text() for file in files if file.stem not in ("api_types", "openapi"))
    literals = set(re.findall(r'"(/[a-z/-]+)"', source))
    literals |= {getattr(getattr(api_types, name, None), "path", "") for name in re.findall(r"\b\w+Request\b", source)}
    used = literals & {endpoint.path for endpoint in (*OPERATIONS, *READS)}
    closed = {path for path in used if not proxy.ask("GET", path).is_of_the_node}
    # The pytest plugin reads /health, and the addresses in /nodes are of no use behind a proxy.
    assert closed == (CLOSED_OPERATIONS & used) | {"/health", "/nodes"}
    for path in closed - {"/nodes"}:
        assert foreign_error(read(path), 404, b"", "", has_reached_node=True).retry == "no", path


@pytest.mark.slow
@pytest.mark.parametrize("client", ["blocking", "async", "typescript"])
def test_wait_at_a_silent_upstream_is_repeated_even_if_livez_is_closed(
    proxy: Proxy, tmp_path: Path, client: str
) -> None:
    """The program waits for 300 s, so only a repeat ends this test in time."""
    conf = CONF.replace("location = /livez", "location = /unused")
    with (
        ScriptedServer(lambda _: b"") as silent,
        nginx_before(proxy.node, tmp_path, [silent.port, proxy.node.port, proxy.node.port], conf) as nginx,
        started(command_of(client, "lock", client), tmp_path, nginx.url, SSL_CERT_FILE=str(nginx.authority)) as program,
    ):
        program.wait_until(lambda: "held" in program.output, "the grant")
    assert silent.requests[0].path == "/lock/acquire"


def test_upgrade_counts_as_lost_until_it_waits_at_a_node(proxy: Proxy) -> None:
    for owner in ("other", "own"):
        token = proxy.node.ok("/lock/acquire", resource="up", owner=owner, mode="shared", ttl_ms=600_000)["token"]
    request = json.dumps({"resource": "up", "owner": "own", "token": token, "timeout": 300}).encode()
    check = WaitCheck(Call("/lock/upgrade", request))
    assert check.is_absent(200, None, proxy.ask("GET", "/lock/up").body)
    with closing(proxy.connect()) as upgrading:
        upgrading.request("POST", "/lock/upgrade", request, {"Host": HOST, **ALICE})
        wait_until(lambda: proxy.node.get("/lock/up").json["waiters"], "the upgrade to wait")
        assert not check.is_absent(200, None, proxy.ask("GET", "/lock/up").body)


@pytest.mark.slow
def test_liveness_probe_skips_a_silent_upstream(proxy: Proxy, tmp_path: Path) -> None:
    with (
        ScriptedServer(lambda _: b"") as silent,
        ScriptedServer(lambda _: response(b"{}")) as live,
        nginx_before(proxy.node, tmp_path, [silent.port, live.port, live.port]) as nginx,
    ):
        assert nginx.ask("GET", "/livez").status == 200
        wait_until(lambda: silent.requests, "the probe at the silent upstream")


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


def test_proxy_keeps_released_operator_paths_closed() -> None:
    released = {f"/queue/{name}" for name in ("delete", "import", "kick", "pause", "purge")} | {"/lock/force-release"}
    assert released <= CLOSED_OPERATIONS


def test_proxy_blocks_operator_paths_in_every_spelling(proxy: Proxy) -> None:
    for method, path in [*(("POST", one.path) for one in OPERATIONS), *(("GET", one.path) for one in READS)]:
        is_closed = path in CLOSED_OPERATIONS or (path.startswith(CLOSED) and path != "/cluster/emptied")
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
    numbers = dict(
        line.strip(" ;").rsplit(" ", 1)
        for line in CONF.partition("location")[0].splitlines()
        if line.endswith(("s;", "m;"))
    )
    idle_ms = next(int(setting.default) for setting in SETTINGS if setting.env == "SIMPUL_IDLE_MS")
    assert int(numbers["proxy_read_timeout"].strip("s")) >= LOCK_WAIT_S_MAX + 2
    assert int(numbers["keepalive_timeout"].strip("s")) * 1000 < idle_ms
    assert int(numbers["client_max_body_size"].strip("m")) << 20 == BODY_BYTES_MAX
