"""Races and gathers do what they would do in memory: in both clients, after outages, and across releases."""

from collections.abc import Iterable, Iterator
from pathlib import Path

import pytest
from simpul import Simpul

from tests.client.worker import drained
from tests.job_programs.races.oracle import expected_of
from tests.job_programs.races.pitfalls import with_pitfall
from tests.job_programs.races.program import Program, child, gather, generate, race, sleep, step, wait
from tests.job_programs.races.trial import COMMANDS, Trial
from tests.typescript.package import built

pytestmark = pytest.mark.timeout(600)
movable_url = drained.movable_url

DECISION = race("decision", [wait("approved")], [wait("rejected")])
SLEEPS = gather(*([sleep(str(hours), hours)] for hours in (12, 8, 4)))
EXAMPLES = {
    "two waits": (Program([DECISION], {"rejected": 2, "approved": 3}), {"decision won by 1": 2}),
    "wait and sleep": (
        Program([race("offer", [wait("approved")], [sleep("expiry", 4)]), sleep("later", 20)], {"approved": 14}),
        {"offer won by 1": 4},
    ),
    "reminders": (
        Program([race("loop", [wait("paid")], [sleep(name, 3) for name in "abc"])], {"paid": 7}),
        {"after a": 3, "after b": 6, "loop won by 0": 7},
    ),
    "gathered sleeps": (Program([SLEEPS], {}), {"after 4": 4, "after 8": 8, "after 12": 12}),
    "gathered branches": (
        Program(
            [gather(*([step(f"step {hours}"), sleep(str(hours), hours)] for hours in range(1, 6))), step("end")], {}
        ),
        {"end": 5},
    ),
    "child and sleep": (
        Program([race("quote", [sleep("timeout", 5)], [child("supplier", 1)]), sleep("cool-off", 9)], {}),
        {"quote won by 1": 1, "after cool-off": 10},
    ),
}


@pytest.fixture
def trial(movable_url: str, tmp_path: Path) -> Iterator[Trial]:
    with Simpul(movable_url) as client:
        yield Trial(client, movable_url, tmp_path)


@pytest.fixture(params=COMMANDS)
def kind(request: pytest.FixtureRequest) -> str:
    if request.param == "typescript":
        built()
    return str(request.param)


@pytest.mark.parametrize("name", EXAMPLES)
def test_oracle_gives_the_right_result_of_an_example(name: str) -> None:
    program, steps = EXAMPLES[name]
    expected = expected_of(program)
    assert not expected.is_ambiguous
    assert expected.steps.items() >= steps.items()


def test_examples_run_as_in_memory_without_a_warning(trial: Trial, kind: str) -> None:
    with trial.worker(kind):
        for program, _ in EXAMPLES.values():
            trial.check(program)
    assert trial.log.read_text() == ""


def test_timeout_beside_an_earlier_sleep_starts_at_once(trial: Trial, kind: str) -> None:
    program = Program([gather([sleep("a", 1), wait("paid", 3)], [sleep("b", 9)], [sleep("c", 2)])], {"paid": 10})
    with trial.worker(kind):
        trial.check(program)
    assert trial.stored_steps()["paid got nothing"] == 4


@pytest.mark.parametrize("seeds", [range(3, 5), pytest.param([1, 2, *range(5, 13)], marks=pytest.mark.release)])
def test_generated_programs_run_as_in_memory_and_keep_their_winners_after_outages(
    trial: Trial, kind: str, seeds: Iterable[int]
) -> None:
    with trial.worker(kind):
        for seed in seeds:
            print("seed", seed)
            program = with_pitfall(generate(seed, can_cancel=kind == "python"), seed)
            trial.check(program, has_outages=seed % 4 == 0)
