"""`simpul redis failover` and `simpul redis wait`."""

from collections.abc import Iterator
from itertools import chain, repeat

import pytest

from tests.cluster.redis.group_commands.group_operator import (
    Terminal,
    leave_only_stale_servers,
    message_ids,
    one_line,
    publish,
    simpul,
)
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response, response
from tests.harness.redis.replication_group import PATIENT, ReplicationGroup, replication_group, server_states
from tests.harness.support import NodeProcess, cluster, founders, running

_NO_LEADER = json_response(
    {"code": "not_committed", "status": 503, "detail": "-", "action": "-", "reason": "there is no leader"}, status=503
)
_CHOSEN = json_response({"ok": True, "address": "b:1"})


@pytest.fixture
def group(tmp_path) -> Iterator[ReplicationGroup]:
    with replication_group(tmp_path) as group:
        yield group


@pytest.fixture
def group_node(tmp_path, group) -> Iterator[NodeProcess]:
    with cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        yield node


@pytest.mark.slow
def test_failover_returns_once_the_server_is_primary_and_wait_once_all_are_in_sync(group, group_node):
    first, _, _ = group.wait_until_in_sync(group_node)
    publish(group_node, "kept")

    switched = simpul(group_node.url, "redis", "failover")
    second = group.at(switched.stdout.removesuffix(" is the primary\n"))
    assert second is not first
    assert server_states(group_node)[second.address] == "primary"

    first.kill()
    waited = simpul(group_node.url, "redis", "wait", "--wait", "0")
    assert waited.exit_code == 1
    assert f"{first.address} is unreachable" in waited.stderr
    assert "does not respond to the leader" in simpul(group_node.url, "redis", "failover", first.address).stderr
    assert "is not one of" in simpul(group_node.url, "redis", "failover", "elsewhere:1").stderr

    first.start()
    assert simpul(group_node.url, "redis", "wait").exit_code == 0
    assert sorted(server_states(group_node).values()) == ["in_sync", "in_sync", "primary"]

    # The flag changes nothing for a server that is in sync, so there is no question either.
    back = simpul(group_node.url, "redis", "failover", first.address, "--accept-loss", stdin=Terminal())
    assert (back.exit_code, back.stdout) == (0, f"{first.address} is the primary\n")
    publish(group_node, "later")
    assert message_ids(group_node) == ["kept", "later"]


@pytest.mark.slow
def test_failover_that_may_lose_data_shows_progress_and_needs_consent(group, group_node):
    publish(group_node, "first")
    stopped, chosen, other = leave_only_stale_servers(group, group_node)
    order = ("redis", "failover", chosen.address)

    refused = simpul(group_node.url, *order)
    assert refused.exit_code == 1
    rows = {words[0]: words[1:] for words in map(str.split, refused.stdout.splitlines()[2:6])}
    assert rows[stopped.address] == ["unreachable", "-", "-", "is", "overwritten"]
    assert rows[other.address][:2] + rows[other.address][3:] == ["unassigned", "1", "is", "overwritten"]
    assert rows[chosen.address][3:] == ["is", "the", "primary"]
    assert "Copy their files first" in refused.stdout
    assert f"`simpul redis failover {chosen.address} --accept-loss`" in refused.stderr

    declined = simpul(group_node.url, *order, "--accept-loss", stdin=Terminal(b"n\n"))
    assert declined.exit_code == 1
    assert set(server_states(group_node).values()) == {"unreachable", "unassigned"}

    accepted = simpul(group_node.url, *order, "--accept-loss")
    assert accepted.exit_code == 0, accepted.output
    assert "Copy their files first" in accepted.stdout
    assert server_states(group_node)[chosen.address] == "primary"


@pytest.mark.slow
def test_commands_explain_that_the_cluster_has_no_group(tmp_path, server):
    (node,) = founders(tmp_path, server.url, 1)
    with running([node]):
        for command in ("failover", "wait"):
            result = simpul(node.url, "redis", command)
            assert result.exit_code == 1
            assert "uses no replication group. This command needs nodes whose" in result.stderr


def _status(state_of_a: str, state_of_b: str) -> bytes:
    states = {"a:1": state_of_a, "b:1": state_of_b}
    return json_response(
        {"redis_group": [{"address": at, "state": state, "detail": ""} for at, state in states.items()]}
    )


def _scripted(*responses: bytes | None) -> ScriptedServer:
    """Sends these responses, and then repeats the last one. None closes the connection instead."""
    remaining = chain(responses, repeat(responses[-1]))

    def respond(request: Request) -> bytes:
        return next(remaining) or request.close_after(b"")

    return ScriptedServer(respond)


def test_failover_retries_keep_their_request_id():
    before, after = _status("primary", "in_sync"), _status("in_sync", "primary")
    with _scripted(before, None, _NO_LEADER, _CHOSEN, _status("unassigned", "promoting"), after) as node:
        result = simpul(node.url, "redis", "failover")
    orders = [request.fields for request in node.requests if request.method == "POST"]
    assert orders == [orders[0]] * 3
    assert orders[0]["request_id"]
    assert "b:1 is being promoted" in result.stderr
    assert result.stdout == "b:1 is the primary\n"


def test_failover_succeeds_if_another_address_leads_to_the_chosen_server():
    with _scripted(_status("unassigned", "unassigned"), _CHOSEN, _status("primary", "primary")) as node:
        result = simpul(node.url, "redis", "failover", "b:1")
    assert (result.exit_code, result.stdout) == (0, "b:1 is the primary\n")


@pytest.mark.parametrize(
    ("responses", "expected"),
    [
        ((_CHOSEN, _status("unassigned", "promoting")), "b:1 was chosen, but is not the primary yet"),
        ((_CHOSEN, _status("primary", "unreachable")), "a later failover made a:1 the primary"),
        ((None,), "see in `simpul status` whether the primary has changed"),
    ],
    ids=["promotion is slow", "another server took over", "no response"],
)
def test_failover_fails_unless_the_chosen_server_is_the_primary(responses, expected):
    with _scripted(_status("primary", "in_sync"), *responses) as node:
        result = simpul(node.url, "redis", "failover", "--wait", "0")
    assert (result.exit_code, result.stdout) == (1, "")
    assert expected in one_line(result.stderr)


def test_accept_loss_without_an_address_sends_nothing():
    with _scripted(_CHOSEN) as node:
        assert simpul(node.url, "redis", "failover", "--accept-loss").exit_code == 2
    assert not node.requests


def test_wait_trusts_only_strong_reads_and_survives_a_missing_leader_or_node():
    stale, syncing = _status("primary", "in_sync"), _status("primary", "syncing")
    bad_gateway = response(b"<html>", status="502 Bad Gateway")
    with _scripted(stale, _NO_LEADER, None, bad_gateway, syncing, syncing, _status("primary", "backup")) as node:
        result = simpul(node.url, "redis", "wait")
    assert result.stdout == "every server is in sync, and a:1 is the primary\n"
    assert [request.path for request in node.requests[1:]] == ["/cluster?consistency=strong"] * 6
    assert "there is no leader" in result.stderr
    assert result.stderr.count("waiting: b:1 is syncing") == 1
