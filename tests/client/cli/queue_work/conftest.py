"""A topic, and `simpul queue work` on it, in a temporary folder."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from simpul import Simpul

from tests.client.cli.queue_work.shell_worker import Work


@pytest.fixture
def work(
    sp: Simpul, urls: list[str], name: Callable[[], str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> Iterator[Work]:
    monkeypatch.setenv("SIMPUL_URL", ",".join(urls))
    monkeypatch.delenv("PYTHONUNBUFFERED", raising=False)  # it hides a failed flush at the exit
    monkeypatch.chdir(tmp_path)
    topic = sp.topic(name())
    topic.configure(max_deliveries=1, keep=600)
    with ExitStack() as stack:
        yield Work(topic, stack)
        Path("finish").touch()
