"""The README's program and the tutorial, in a Windows virtual environment. `make windows-test` runs this."""

import re
from collections.abc import Callable

import pytest

from tests.harness.manual_pages import Page, Step, page, steps
from tests.systems.wine.environment import TEST_TIMEOUT_S, Windows

pytestmark = pytest.mark.timeout(TEST_TIMEOUT_S)

Localize = Callable[[str], str]


@pytest.fixture
def localize(urls: list[str]) -> Localize:
    """Replaces the ports of `make run` by those of the tests' nodes."""
    ports = {str(8001 + index): url.rpartition(":")[2] for index, url in enumerate(urls)}
    return lambda text: re.sub(r"(?<=localhost:)800[1-3]", lambda found: ports[found[0]], text)


def save_programs(windows: Windows, source: Page, localize: Localize) -> None:
    for block in source.blocks:
        if block.language == "python" and block.file:
            (windows.folder / block.file).write_text(localize(block.text))


def run_step(windows: Windows, step: Step) -> None:
    """Runs a command in cmd, and compares its output with that on the page, where `...` is any text."""
    done = windows.shell(step.command)
    output = " ".join((done.stdout + done.stderr).decode().split())
    parts = [re.escape(" ".join(part.split())) for part in step.shown.split("...")]
    assert re.fullmatch(".*".join(parts), output), step.command


def test_readme_program_runs_its_job_and_stops_on_ctrl_c(windows: Windows, localize: Localize) -> None:
    save_programs(windows, page("README.md"), localize)
    with windows.console("python", "shop.py") as console:
        console.wait_for("token")
        console.press_ctrl_c()
        assert console.exit_code() == 0
        assert "Traceback" not in console.text


def test_tutorial_works_with_the_differences_that_it_lists(windows: Windows, localize: Localize) -> None:
    tutorial = page("docs/tutorial.md")
    save_programs(windows, tutorial, localize)
    windows.variables["SIMPUL_TEST_URL"] = localize("http://localhost:8001")
    shown: list[Step] = []
    for block in tutorial.blocks:
        if block.language in ("console", "sh") and not block.reason:
            shown += steps(block) if block.language == "console" else [Step(block.text.strip(), "...")]
    on_windows = [
        step for step in shown if step.command.startswith(("python ", "echo ", "simpul queue", "simpul lock"))
    ]
    assert len(on_windows) == 11

    with windows.console("simpul", "worker", "greetings") as worker:
        for command, output in on_windows:
            line = command.replace("'", "") if command.startswith("echo") else command
            # The second cluster runs in WSL. Here a node of the first stands in for its live node.
            line = line.replace("localhost:8004,localhost:8005", localize("localhost:8001"))
            if "pytest" in line:
                worker.press_ctrl_c()
                assert worker.exit_code() == 0
            run_step(windows, Step(line, output))
