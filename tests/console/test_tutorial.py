"""The tutorial's steps in the console work with its own program, and with the labels that it names."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.console.helpers import confirm
from tests.harness.manual_pages import page as read_page
from tests.harness.support import NodeProcess

TUTORIAL = read_page("docs/tutorial.md")
TUTORIAL_URLS = "http://localhost:8001,http://localhost:8002,http://localhost:8003"


def label(text: str) -> str:
    assert f"*{text}*" in TUTORIAL.text
    return text


@pytest.fixture
def worker_folder(node: NodeProcess, tmp_path: Path) -> Iterator[Path]:
    """The working directory of a running worker for the tutorial's task."""
    (source,) = (block.text for block in TUTORIAL.blocks if block.file == "greetings.py")
    assert TUTORIAL_URLS in source
    (tmp_path / "greetings.py").write_text(source.replace(TUTORIAL_URLS, node.url))
    command = [sys.executable, "-m", "simpul_server.cli", "worker", "greetings"]
    with subprocess.Popen(command, cwd=tmp_path) as worker:
        yield tmp_path
        worker.kill()


@pytest.mark.slow
def test_failed_job_of_the_tutorial_is_found_and_redriven(page: Page, node: NodeProcess, worker_folder: Path) -> None:
    call = {"task": "greet", "args": ["Dewi", "indonesian.txt"]}
    node.ok("/queue/publish", topic="greetings", id="greet-dewi", data=call, keep_finished_ms=3_600_000)

    notice = page.get_by_role("listitem").filter(has_text=label("greetings has 1 dead letter"))
    notice.get_by_role("link", name=label("See why")).click()
    expect(page.get_by_label(label("By error"))).to_contain_text("FileNotFoundError")
    page.get_by_role("link", name=label("See one")).click()
    expect(page.get_by_role("heading", name=label("Traceback"))).to_be_visible()
    expect(page.get_by_role("main")).to_contain_text("Dewi")

    (worker_folder / "indonesian.txt").write_text("Halo, {name}\n")
    confirm(page, label("Redrive"))
    expect(page.get_by_role("heading", name=label("Result"))).to_be_visible()
    expect(page.get_by_role("main")).to_contain_text("Halo, Dewi")
