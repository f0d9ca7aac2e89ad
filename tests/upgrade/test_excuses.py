"""Each excuse of the upgrade checks still flags a violation that is planted beside it."""

import json
from http.client import IncompleteRead
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from tests.cluster.upgrade_load import Load
from tests.harness.network.scripted_server import ScriptedServer, json_response
from tests.harness.nodes.releases import commits_since
from tests.harness.support import DEADLINE_S
from tests.upgrade.contents import has_all
from tests.upgrade.exports import assert_has_all
from tests.upgrade.stored_data import StoredData


@pytest.mark.parametrize("planted", [{}, {"token": 8, "meta": None}, {"token": 7}], ids=str)
def test_added_field_does_not_hide_a_changed_or_missing_one(planted: dict[str, Any]) -> None:
    hold = {"token": 7, "meta": None}
    assert has_all({"hold": hold | {"added": 1}}, {"hold": hold})
    assert not has_all({"hold": planted | {"added": 1}}, {"hold": hold})


def export(fields: dict[str, Any]) -> str:
    return json.dumps({"message": {"id": "a", "state": "ready", "data": {"coupon": None}} | fields})


IMPORTS = {
    "added field": ({}, {"added": 1}, {"data": 2}),
    "omitted null": ({"steps": [{"name": "a", "until_ms": None}]}, {"steps": [{"name": "a"}]}, {"data": {}}),
    "delivery": ({"state": "inflight"}, {}, {"state": "dead"}),
    "cancelled delivery": ({"state": "inflight", "cancelling": True}, {"state": "dead"}, {"state": "ready"}),
    "member of a batch": ({"in_batch": True}, {}, {"state": "dead"}),
    "final message of a batch": ({"state": "waiting", "follows_batch": True}, {"state": "dead"}, {"state": "ready"}),
}


@pytest.mark.parametrize(("earlier", "excused", "planted"), IMPORTS.values(), ids=IMPORTS)
def test_intended_change_of_an_import_does_not_hide_another(
    earlier: dict[str, Any], excused: dict[str, Any], planted: dict[str, Any]
) -> None:
    assert_has_all(export(excused), export(earlier))
    with pytest.raises(AssertionError):
        assert_has_all(export(excused | planted), export(earlier))


@pytest.mark.parametrize(("code", "wait_ms"), [("node_stopping", 0), ("script_absent", 500)])
def test_stopping_node_excuses_only_its_refusal_of_a_waiting_request(code: str, wait_ms: int) -> None:
    def consume(refusal: str, wait_ms: int) -> None:
        responses = iter([json_response({"code": refusal}, status=503), json_response({})])
        with ScriptedServer(lambda _: next(responses)) as server:
            node: Any = SimpleNamespace(port=server.port)
            Load([node]).ask("/queue/consume", wait_ms=wait_ms)

    consume("node_stopping", 500)
    with pytest.raises(AssertionError, match=code):
        consume(code, wait_ms)


def publish_through(*servers: Any) -> dict[str, Any]:
    return Load(list(servers)).ask("/queue/publish")


def closing_server(*responses: bytes) -> ScriptedServer:
    """Closes each connection after the next of these responses. Further requests succeed."""
    remaining = iter(responses)
    return ScriptedServer(lambda request: request.close_after(next(remaining, json_response({"id": "a"}))))


def test_closed_connection_is_retried_at_the_next_node_with_the_same_request_id() -> None:
    with closing_server(b"") as first, closing_server() as second:
        assert publish_through(first, second) == {"id": "a"}
    assert first.requests[0].fields["request_id"] == second.requests[0].fields["request_id"]


def test_closed_connection_does_not_excuse_a_refusal_of_the_retry() -> None:
    refusal = json_response({"code": "request_id_reused"}, status=409)
    with closing_server(b"", refusal) as server, pytest.raises(AssertionError, match="request_id_reused"):
        publish_through(server)


def test_closed_connection_does_not_excuse_a_truncated_response() -> None:
    truncated = json_response({"id": "a"})[:-1]
    with closing_server(b"", truncated) as server, pytest.raises(IncompleteRead):
        publish_through(server)


def test_closed_connections_are_excused_only_until_the_deadline(monkeypatch: pytest.MonkeyPatch) -> None:
    with closing_server(b"", b"") as server:
        clock = SimpleNamespace(monotonic=lambda: len(server.requests) * DEADLINE_S / 2)
        monkeypatch.setattr("tests.cluster.upgrade_load.time", clock)
        with pytest.raises(AssertionError, match="no node can be reached"):
            publish_through(server)
    assert len(server.requests) == 2


def test_only_old_fixtures_lack_the_answers_without_which_checks_are_skipped(tmp_path: Path) -> None:
    for commit in commits_since("0.7.0"):
        answers = StoredData(commit, tmp_path / commit).answers
        assert answers.keys() >= {"key", "durable job", "running job", "running child"}, commit
