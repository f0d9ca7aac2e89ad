"""The steps of a roll-out outlast a change of the leader."""

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.cli import scripts
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response


def refusal(code: str, status: int = 503) -> bytes:
    return json_response({"code": code, "detail": code, "action": "-"}, status=status)


def run(words: str, responses: list[bytes]) -> tuple[int, list[str]]:
    """Returns the exit code, and the request id of each change that was sent."""
    request_ids = []

    def respond(request: Request) -> bytes:
        if not request.body:
            return refusal("forbidden", 403)
        request_ids.append(request.fields["request_id"])
        return responses.pop(0)

    with ScriptedServer(respond) as node:
        result = CliRunner().invoke(cli, ["scripts", *words.split(), "--url", node.url], catch_exceptions=False)
    return result.exit_code, request_ids


@pytest.mark.parametrize("words", ["stage", "activate 3f0c9a1b2d4e", "rollback"])
def test_step_is_repeated_under_one_request_id_until_a_leader_responds(words: str) -> None:
    done = json_response({"ok": True, "version": "3f0c9a1b2d4e"})
    exit_code, request_ids = run(words, [refusal("not_committed"), refusal("decision_unknown"), done])
    assert (exit_code, len(request_ids), len(set(request_ids))) == (0, 3, 1)


def test_step_fails_if_no_leader_is_elected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(scripts, "_ELECTION_WAIT_S", -1.0)
    exit_code, request_ids = run("rollback", [refusal("not_committed")])
    assert (exit_code, len(request_ids)) == (1, 1)
