"""Host and Origin checks: pages of other sites can do nothing, whatever name they use for this node."""

from collections.abc import Iterator

import pytest

from simpul_server.error_registry import HostUnknown, OriginForeign, RequestMalformed
from simpul_server.http.trusted_hosts import TrustedHosts
from simpul_server.settings.config import load
from tests.harness.clients.wire import Wire, connected, get
from tests.harness.in_process.loop_node import LoopNode

CONFIG = load(
    {
        "SELF_URL": "http://n1.internal:8001",
        "PEERS": "http://n1.internal:8001,http://N2.internal:8001,http://10.0.0.3:8001",
        "SIMPUL_HOSTS": "locks.example.org, console.example.org:8443",
    }
)


def check(host: str, origin: str | None = None) -> None:
    headers = {b"host": host.encode()}
    TrustedHosts.of(CONFIG).check(headers if origin is None else {**headers, b"origin": origin.encode()})


@pytest.mark.parametrize(
    "host",
    [
        *("127.0.0.1", "127.0.0.1:8001", "10.1.2.3", "[::1]:8001", "[fe80::1]", "127.1"),
        *("localhost", "localhost:9", "LOCALHOST", "n1.localhost:8001"),
        *("n1.internal", "n2.internal:8001", "N1.Internal.", "locks.example.org", "locks.example.org:443"),
        "console.example.org",
    ],
)
def test_ip_addresses_and_cluster_names_are_allowed_hosts(host: str) -> None:
    check(host)


@pytest.mark.parametrize(
    "host",
    [
        *("evil.example", "evil.example:8001", "127.0.0.1.evil.example", "localhost.evil.example", "xlocalhost"),
        *("example.org", "x.locks.example.org", "n3.internal", "n1", "1.2.3.4.com", "a b"),
    ],
)
def test_other_host_names_are_refused(host: str) -> None:
    with pytest.raises(HostUnknown, match="SIMPUL_HOSTS"):
        check(host)


@pytest.mark.parametrize("host", ["", "localhost@evil.example", "localhost/x", "localhost:x", "[::1", "ö"])
def test_malformed_host_header_is_refused(host: str) -> None:
    with pytest.raises(RequestMalformed):
        check(host)


@pytest.mark.parametrize(
    ("origin", "host"),
    [
        ("http://127.0.0.1:8001", "127.0.0.1:8001"),
        ("http://localhost:8001", "localhost:8001"),
        ("https://locks.example.org", "locks.example.org"),
        ("https://locks.example.org", "127.0.0.1:8001"),
        ("https://console.example.org:8443", "n1.internal:8001"),
    ],
)
def test_same_origin_request_is_allowed(origin: str, host: str) -> None:
    check(host, origin)


@pytest.mark.parametrize(
    ("origin", "host"),
    [
        ("https://evil.example", "127.0.0.1:8001"),
        ("http://localhost:3000", "localhost:8001"),
        ("http://127.0.0.1:8001", "localhost:8001"),
        ("https://console.example.org", "n1.internal:8001"),
        ("http://n2.internal:8001", "n1.internal:8001"),
        ("null", "127.0.0.1:8001"),
        ("", "127.0.0.1:8001"),
        ("file://", "127.0.0.1:8001"),
    ],
)
def test_cross_origin_request_is_refused(origin: str, host: str) -> None:
    with pytest.raises(OriginForeign, match="SIMPUL_HOSTS"):
        check(host, origin)


RELEASE = b'{"resource":"door","reason":"a web page wants it"}'


@pytest.fixture
def held(loop_node: LoopNode) -> Iterator[None]:
    loop_node.post("/lock/acquire", {"resource": "door", "owner": "alice", "timeout": 0})
    yield
    assert loop_node.get("/lock/door").json["holders"][0]["owner"] == "alice"


@pytest.mark.usefixtures("held")
@pytest.mark.parametrize("content_type", ["text/plain", "application/json", "application/x-www-form-urlencoded"])
@pytest.mark.parametrize(
    ("host", "origin", "status"),
    [("127.0.0.1", b"Origin: https://evil.example\r\n", 403), ("evil.example", b"", 421)],
    ids=["foreign page", "rebound name"],
)
def test_a_web_page_cannot_release_a_lock(wire: Wire, host: str, origin: bytes, status: int, content_type: str) -> None:
    wire.send(
        b"POST /lock/force-release HTTP/1.1\r\nHost: %b\r\n%bContent-Type: %b\r\nContent-Length: %d\r\n\r\n%b"
        % (host.encode(), origin, content_type.encode(), len(RELEASE), RELEASE)
    )
    answer = wire.answer()
    assert (answer.status, answer.headers["connection"]) == (status, "close")
    assert "SIMPUL_HOSTS" in answer.document["action"]


@pytest.mark.parametrize("path", ["/cluster", "/metrics", "/lock/door", "/events?lock=door", "/cache/k"])
def test_a_web_page_cannot_read(loop_node: LoopNode, path: str) -> None:
    for lines, status in (
        (b"Host: evil.example\r\n", 421),
        (b"Host: localhost\r\nOrigin: null\r\n", 403),
        (b"Host: localhost\r\nSec-Fetch-Site: cross-site\r\nSec-Fetch-Dest: image\r\n", 403),
        (b"Host: localhost\r\nSec-Fetch-Site: same-site\r\nSec-Fetch-Dest: iframe\r\n", 403),
    ):
        with connected(loop_node.port) as wire:
            wire.send(b"GET %b HTTP/1.1\r\n%b\r\n" % (path.encode(), lines))
            assert wire.answer().status == status


@pytest.mark.parametrize(
    ("site", "target"), [("same-origin", "empty"), ("none", "document"), ("cross-site", "document")]
)
def test_same_origin_pages_and_followed_links_may_read(wire: Wire, site: str, target: str) -> None:
    wire.send(get("/cluster", f"Sec-Fetch-Site: {site}".encode(), f"Sec-Fetch-Dest: {target}".encode()))
    assert wire.answer().status == 200


@pytest.mark.parametrize("path", ["/health", "/livez", "/readyz"])
def test_health_is_served_for_any_host_and_origin(wire: Wire, path: str) -> None:
    wire.send(b"GET %b HTTP/1.1\r\nHost: any.name\r\n\r\n" % path.encode())
    assert wire.answer().status == 200


def test_a_request_without_a_content_type_is_fine(loop_node: LoopNode) -> None:
    """As `curl -d` sends it, which names a form."""
    form = {"Content_Type": "application/x-www-form-urlencoded"}
    assert loop_node.post("/cache/put", {"key": "curl", "value": 1}, **form).status == 200
