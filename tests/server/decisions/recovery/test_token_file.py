"""The highest tokens that a node stores when it stops count only for the cluster and generation that gave them."""

from pathlib import Path

import pytest

from simpul_server.decisions.recovery.highest_tokens import HighestTokens
from simpul_server.decisions.recovery.token_file import TokenFile
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.state import Generation
from simpul_server.keys import COUNTER_BITS, PARTITIONS

TOKENS = ((2 << COUNTER_BITS) + 5, *[0] * (PARTITIONS - 1))
NONE = (0,) * PARTITIONS


def log_of(cluster_id: str, generation: int) -> DecisionMachine:
    machine = DecisionMachine()
    machine.state.cluster_id = cluster_id
    machine.state.generations = [Generation(generation, "a test", 0, ())] if generation else []
    return machine


def start(path: Path, machine: DecisionMachine) -> tuple[TokenFile, HighestTokens]:
    tokens = HighestTokens()
    return TokenFile(path, machine, tokens), tokens


@pytest.fixture
def path(tmp_path: Path) -> Path:
    """A file of generation 2. The node also knew a token of generation 1."""
    path = tmp_path / "tokens.json"
    file, tokens = start(path, log_of("ours", 2))
    tokens.learn((*TOKENS[:-1], 1 << COUNTER_BITS))
    file.write()
    return path


@pytest.mark.parametrize(("cluster_id", "generation"), [("another", 2), ("ours", 1)])
def test_stored_tokens_count_once_the_log_names_their_cluster_and_generation(
    path: Path, cluster_id: str, generation: int
) -> None:
    machine = log_of(cluster_id, generation)
    _, tokens = start(path, machine)
    assert tokens.all() == NONE
    machine.restore(log_of("ours", 2).save())
    assert tokens.all() == TOKENS


def test_a_node_that_stops_before_it_has_read_its_log_keeps_the_file(path: Path) -> None:
    file, _ = start(path, log_of("", 0))
    file.write()
    assert start(path, log_of("ours", 2))[1].all() == TOKENS


@pytest.mark.parametrize(("old", "new"), [("{", ""), (",0]", "]"), (",0]", ",0,0]"), (",0]", f",{3 << COUNTER_BITS}]")])
def test_a_damaged_file_is_logged_and_ignored(path: Path, old: str, new: str, caplog: pytest.LogCaptureFixture) -> None:
    path.write_text(path.read_text().replace(old, new))
    assert start(path, log_of("ours", 2))[1].all() == NONE
    assert "tokens.json cannot be read" in caplog.text


def test_a_node_stops_although_the_file_cannot_be_written(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    file, tokens = start(tmp_path / "missing" / "tokens.json", log_of("ours", 2))
    tokens.learn(TOKENS)
    file.write()
    assert "tokens.json cannot be written" in caplog.text
