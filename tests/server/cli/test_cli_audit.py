"""`simpul cache audit` says what each node found, and fails when a bound is broken or a node does not answer."""

import json
from collections.abc import Mapping
from typing import Any

import pytest
from click.testing import CliRunner, Result

from simpul_server import cli
from tests.harness.network.scripted_server import ScriptedServer, json_response

FINE = {"entries": 20, "sampled": 10, "stale": 0, "oldest_stale_ms": 0, "broken": 0, "bound_ms": 1000}
LATE = {**FINE, "stale": 2, "oldest_stale_ms": 12}
BROKEN = {**FINE, "stale": 3, "oldest_stale_ms": 1400, "broken": 1}


def node_that_found(audit: Mapping[str, Any] | None, nodes: Mapping[str, Any]) -> ScriptedServer:
    """Stands for a node, for a real one breaks no bound; None: it has stopped."""
    return ScriptedServer(lambda request: json_response({"nodes": nodes} if request.path == "/cluster" else audit))


def audit(*words: str, **found: Mapping[str, Any] | None) -> Result:
    """What the command does with nodes that found this, asked through the first."""
    nodes: dict[str, Any] = {}
    with node_that_found(found.get("n1"), nodes) as one, node_that_found(found.get("n2"), {}) as two:
        urls = {"n1": one.url, "n2": two.url}
        for name, document in found.items():
            nodes[urls[name] if document else "http://127.0.0.1:1"] = {"name": name}
        result = CliRunner().invoke(cli.cli, ["cache", "audit", "--url", urls["n1"], *words])
        for server, document in ((one, found.get("n1")), (two, found.get("n2"))):
            wanted = f"/caches/audit?sample={words[1] if words[:1] == ('--sample',) else 100}"
            assert any(request.path == wanted for request in server.requests) == (document is not None)
    return result


def test_every_node_has_a_row_and_lateness_within_the_bound_is_no_failure() -> None:
    result = audit(n1=FINE, n2=LATE)
    assert (result.exit_code, result.stderr) == (0, "")
    assert result.stdout.splitlines() == [
        "node  entries  sampled  stale  oldest  bound  over bound",
        "n1    20       10       0      -       1 s    0",
        "n2    20       10       2      12 ms   1 s    0",
    ]


def test_a_broken_bound_is_a_failure_that_names_the_node() -> None:
    result = audit(n1=FINE, n2=BROKEN)
    assert result.exit_code == 1
    assert result.stdout.splitlines()[-1] == "n2    20       10       3      1.4 s   1 s    1"
    assert result.stderr == ("simpul: staleness bound exceeded: n2 could serve a value for too long after a write\n")


def test_a_node_that_does_not_answer_was_not_audited() -> None:
    result = audit(n1=FINE, n2=None)
    assert result.exit_code == 1
    assert result.stdout.splitlines()[-1].split() == ["n2", *"------"]
    assert "1 node did not respond: n2" in result.stderr


def test_broken_bound_and_unreachable_node_are_both_reported() -> None:
    result = audit(n1=BROKEN, n2=None)
    assert result.exit_code == 1
    assert "staleness bound exceeded: n1" in result.stderr
    assert "did not respond: n2" in result.stderr


@pytest.mark.parametrize("number", ["7", "1000"])
def test_the_size_of_the_sample_is_passed_on(number: str) -> None:
    result = audit("--sample", number, "--json", n1=FINE, n2=LATE)
    assert json.loads(result.stdout) == {"n1": FINE, "n2": LATE}


@pytest.mark.parametrize("number", ["0", "1001", "-1", "all"])
def test_invalid_sample_size_is_a_usage_error(number: str) -> None:
    result = CliRunner().invoke(cli.cli, ["cache", "audit", "--sample", number])
    assert result.exit_code == 2
    assert "--sample" in result.stderr
