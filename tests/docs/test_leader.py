"""The guide's leader in a background thread outlives failures of its work."""

from pathlib import Path
from typing import Any

import pytest
from simpul.testing.server import server

from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


def test_background_leader_leads_again_after_its_work_has_failed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    (example,) = (block.text for block in page("docs/guide/locks.md").blocks if "def lead()" in block.text)
    definitions, _ = example.split("leader.start()")
    failures = [ConnectionError("the database is down"), KeyError("a bug")]
    program: dict[str, Any] = {}

    def work() -> None:
        if failures:
            raise failures.pop()
        program["has_led"].set()
        program["stopping"].set()

    with server(tmp_path) as url:
        monkeypatch.setenv("SIMPUL_URL", url)
        program["work"] = work
        exec(definitions.replace("has_led.set()", "work()"), program)  # noqa: S102
        with program["sp"] as sp:
            program["leader"].start()
            program["leader"].join(DEADLINE_S)
            program["stopping"].set()
            assert program["has_led"].is_set()
            assert not sp.lock("leader").locked()
    assert "the database is down" in caplog.text
