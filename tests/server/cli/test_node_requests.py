"""How commands reach nodes: through proxies, and at addresses that are in no certificate, as on Kubernetes."""

import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from simpul_server.cli.common import Failure
from simpul_server.cli.node_requests import Node, from_each
from simpul_server.decisions.leader import leader_requests
from simpul_server.decisions.node import removal
from tests.harness.in_process.loop_node import shared_loop_node
from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response
from tests.harness.support import DEADLINE_S


def redirect(request: Request) -> bytes:
    """Responds to /STATUS/LOCATION. Like some firewalls, it refuses a request without a User-Agent."""
    _, status, location = request.path.split("/", 2)
    return json_response(
        location, f"Location: {location}", status=int(status) if request.headers["User-Agent"] else 403
    )


@pytest.fixture(scope="module")
def proxy() -> Iterator[Node]:
    with ScriptedServer(redirect) as server:
        yield Node(server.url)


@pytest.mark.parametrize("status", [200, 203])
def test_read_follows_a_redirect_and_accepts_any_success(proxy: Node, status: int) -> None:
    assert proxy.get(f"/301//{status}/locks?prefix=a%2Fb", DEADLINE_S) == "locks?prefix=a%2Fb"


def test_change_of_members_waits_longer_than_a_node_tries_to_reach_a_leader(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Node, "_request", lambda _node, _path, _body, timeout_s: timeout_s)
    last_attempt_s = leader_requests.RETRY_S + removal.DEADLINE_S + leader_requests.DEADLINE_S
    longest_s = removal.DEADLINE_S + leader_requests.NEXT_LEADER_S + last_attempt_s
    assert Node("http://n1").change("/cluster/move-node") > longest_s


def test_redirect_to_another_protocol_is_not_followed(proxy: Node) -> None:
    with pytest.raises(Failure, match="status 301"):
        proxy.get(f"/301/{proxy.url.replace('http', 'wss')}/200/locks", DEADLINE_S)


@pytest.mark.slow
def test_request_does_not_import_the_whole_client(proxy: Node) -> None:
    request = f"from {Node.__module__} import Node; Node({proxy.url!r}).get('/200/', {DEADLINE_S})"
    code = f"import sys; {request}; assert 'simpul.blocking' not in sys.modules"
    subprocess.run([sys.executable, "-c", code], check=True)


@pytest.mark.slow
def test_member_may_present_the_certificate_of_the_node_that_listed_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    own, other = tmp_path / "own", tmp_path / "other"
    for folder in (own, other):
        make_certificates(folder, "simpul,*.voters.test")
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _, *rest, **options: resolve("127.0.0.1", *rest, **options))
    with shared_loop_node(tmp_path, trusting(own), **settings_of(own, "simpul")) as learner:
        for listed_by, authority, is_reached in (
            ("https://n1.voters.test", own, True),
            ("https://n1.voters.test", other, False),
            ("https://another.test", own, False),
            ("https://localhost", own, False),
            ("http://n1.voters.test", own, False),
        ):
            monkeypatch.setenv("SIMPUL_TLS_NODES_CA", str(authority / "ca.pem"))
            urls = [f"https://{host}:{learner.port}" for host in ("127.0.0.2", "learner.localhost")]
            pages = from_each(Node(listed_by), urls, "/scripts", DEADLINE_S)
            assert [page is not None for page in pages.values()] == [is_reached] * 2, (listed_by, authority)
