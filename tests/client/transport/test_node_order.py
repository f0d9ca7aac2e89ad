"""Which node a client uses: its random order, failover, and the return. node-order.mjs tests TypeScript."""

import json
import os
import pickle
from collections import Counter
from collections.abc import Callable, Sequence
from types import SimpleNamespace

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.common import clock
from simpul.transport.call import LIST_NODES, Call
from simpul.transport.node_order import DEMOTED_S
from simpul.transport.nodes import AVOIDED_S, SILENT_S, Nodes
from simpul.transport.response_errors import ConnectionFailed
from simpul.transport.wire import IDLE_S

from tests.client.either_client import for_client
from tests.harness.forking import forks_with_threads
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import DEADLINE_S, wait_until

URLS = ["http://n1", "http://n2", "http://n3"]


@pytest.fixture
def advance(monkeypatch: pytest.MonkeyPatch) -> Callable[[float], None]:
    return lambda seconds: monkeypatch.setattr(clock, "moved_s", clock.moved_s + seconds)


def refresh(nodes: Nodes, urls: Sequence[str] = URLS, *, unreachable: str = "", readiness: int = 200) -> str:
    """Does what a client does in the background, and returns the node for the next request."""
    page = json.dumps({"nodes": [{"url": url, "is_heard": url != unreachable} for url in urls]}).encode()
    if nodes.adopt(nodes.choose(), page) and (better := nodes.better_node()):
        nodes.on_readiness(better, readiness)
    return nodes.choose()


def fail_over(nodes: Nodes) -> str:
    nodes.failed(nodes.choose())
    return nodes.choose()


def test_clients_of_a_failed_node_spread_over_the_others() -> None:
    clients = [Nodes(URLS) for _ in range(1200)]
    routes = Counter((nodes.choose(), fail_over(nodes)) for nodes in clients)
    assert len(routes) == 6
    assert min(routes.values()) > 120


def test_new_node_gets_its_share_and_no_other_client_moves() -> None:
    clients = [Nodes(URLS) for _ in range(1000)]
    routes = [(nodes.choose(), refresh(nodes, [*URLS, "http://n4"])) for nodes in clients]
    moved_to = [after for before, after in routes if after != before]
    assert set(moved_to) == {"http://n4"}
    assert 160 < len(moved_to) < 340


def test_node_keeps_its_place_while_it_is_unreachable_from_the_leader(advance) -> None:
    for _ in range(50):
        nodes = Nodes(URLS[:1])
        first = refresh(nodes)
        second = fail_over(nodes)
        advance(AVOIDED_S)
        assert refresh(nodes, unreachable=first) == second
        assert refresh(nodes) == first


@pytest.mark.parametrize("status", [503, 404, 401, 302])
def test_client_returns_only_after_a_200(advance, status: int) -> None:
    nodes = Nodes(URLS)
    first, second = nodes.choose(), fail_over(nodes)
    advance(AVOIDED_S)
    assert refresh(nodes, readiness=status) == second
    assert refresh(nodes) == first


@pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])
@pytest.mark.parametrize(
    ("outcomes", "is_new", "has_moved"),
    [
        ([200], True, True),
        *(([closed, 200], True, True) for closed in (400, 401, 403, 404, 429, ConnectionResetError())),
        ([403, 403], True, False),
        ([404, 502], True, False),
        ([ConnectionRefusedError(), ConnectionRefusedError()], True, False),
        ([503], True, False),
        ([TimeoutError()], True, False),
        ([403], False, False),
    ],
    ids=str,
)
async def test_new_node_whose_proxy_closes_readyz_must_respond_to_nodes(
    monkeypatch: pytest.MonkeyPatch, kind: type, outcomes: list[int | OSError], is_new: bool, has_moved: bool
) -> None:
    """`outcomes`: those of all requests to the preferred node."""
    preferred, current = URLS[:2]
    pending, paths = [*outcomes], []

    def send(url: str, call: Call, *_: object) -> tuple[int, None, bytes]:
        if url == current:
            return 200, None, json.dumps({"nodes": [{"url": preferred}, {"url": current}]}).encode()
        paths.append(call.path)
        outcome = pending.pop(0)
        if isinstance(outcome, OSError):
            raise ConnectionFailed(outcome, was_reused=False, was_sent=False)
        return outcome, None, b""

    client = kind([current] if is_new else [current, preferred])
    client._nodes._current = current
    client._nodes._order.demote(current)
    if kind is Simpul:
        monkeypatch.setattr(client._connections, "send", send)
        client._refresh_nodes(LIST_NODES)
    else:
        await client._refresh_nodes(SimpleNamespace(send=for_client(client, send)), LIST_NODES)
    assert paths == ["/readyz", "/nodes"][: len(outcomes)]
    assert client._nodes.choose() == (preferred if has_moved else current)


@pytest.mark.parametrize("fail", [Nodes.failed, Nodes.timed_out])
def test_client_stays_if_a_request_fails_at_the_first_node_during_the_probe(advance, fail) -> None:
    nodes = Nodes(URLS)
    first, _, third = nodes.choose(), fail_over(nodes), fail_over(nodes)
    advance(AVOIDED_S)
    assert nodes.better_node() == first
    fail(nodes, first)
    nodes.on_readiness(first, 200)
    assert nodes.choose() == third


def test_node_that_timed_out_is_last_in_a_failover_until_it_gets_its_place_back(advance) -> None:
    nodes = Nodes(URLS)
    first, second, third = nodes.choose(), fail_over(nodes), fail_over(nodes)
    nodes.timed_out(first)
    advance(SILENT_S)
    assert nodes.choose() == third
    assert [fail_over(nodes), fail_over(nodes)] == [second, first]
    advance(AVOIDED_S)
    assert refresh(nodes) == second
    advance(DEMOTED_S)
    assert refresh(nodes) == first


def test_client_that_adopts_no_list_does_not_move_back(advance) -> None:
    nodes = Nodes(["http://balancer-a", "http://balancer-b"])
    second = fail_over(nodes)
    advance(DEMOTED_S)
    assert refresh(nodes) == second


def test_blocking_client_closes_its_idle_connections_to_a_node_that_it_has_left(advance) -> None:
    with (
        ScriptedServer(lambda _: response()) as one,
        ScriptedServer(lambda _: response()) as other,
        Simpul([one.url, other.url], timeout=DEADLINE_S) as sp,
    ):
        sp.put("key", 1)
        left = one if one.requests else other
        fail_over(sp._nodes)
        advance(IDLE_S)
        sp.put("key", 2)
        wait_until(lambda: left.closed, "the idle connection to be closed")


def test_copies_of_a_pickled_client_spread_over_the_nodes() -> None:
    pickled = pickle.dumps(Nodes(URLS))
    assert {refresh(pickle.loads(pickled)) for _ in range(60)} == set(URLS)  # noqa: S301


@forks_with_threads
@pytest.mark.skipif(not hasattr(os, "fork"), reason="it forks")
def test_forked_children_start_on_the_node_of_their_parent_and_then_draw_their_own_order() -> None:
    urls = [f"http://n{number}" for number in range(200)]
    nodes = Nodes(urls)
    of_parent = nodes.choose()

    def node_of_child() -> int:
        if (pid := os.fork()) == 0:
            exit_code = 255
            try:
                if nodes.choose() == of_parent:
                    exit_code = urls.index(refresh(nodes, urls))
            finally:
                os._exit(exit_code)
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])

    assert len({urls[node_of_child()] for _ in range(5)}) > 1
    assert refresh(nodes, urls) == of_parent
