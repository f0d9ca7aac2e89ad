"""The client of 0.6.0 exports jobs whose journals have fields that it does not know."""

import io
import json
from contextlib import suppress
from pathlib import Path

import pytest
from simpul import Simpul, StepFailed, current_job
from simpul.tasks.jobs import finding
from simpul.testing.server import server

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import wait_until

pytestmark = pytest.mark.release

_OLD_CLIENT = """
import sys, simpul
assert RELEASE_TREE in simpul.__file__
with open(sys.argv[2], "w+b") as file:
    simpul.Simpul(sys.argv[1]).topic("jobs").export_to(file)
    file.seek(0)
    simpul.Simpul(sys.argv[1]).topic("by old").import_from(file)
"""


def test_export_of_0_6_0_keeps_cleanups_failed_steps_and_children(tmp_path: Path) -> None:
    def exported_job(topic: str) -> tuple[object, object]:
        sp.topic(topic).export_to(file := io.BytesIO())
        job = json.loads(file.getvalue().splitlines()[-2])["message"]
        return job["journal"], job.get("headers")

    with server(tmp_path) as url, Simpul(url) as sp:
        undo, child = sp.task("jobs", name="undo")(lambda: None), sp.task("children", name="child")(lambda: 7)

        @sp.task("jobs")
        def main() -> None:
            current_job().on_failure("undo", undo.call())
            current_job().child("child", child.call())
            with suppress(StepFailed):
                current_job().retrying(attempts=1).step("parse", int, "x")
            current_job().wait_for("never")

        job = main.enqueue()
        with sp.running_workers():
            wait_until(lambda: b"never" in sp._run(finding(main._topic, job.id, 0)), "the wait")
        Release(COMMITS["0.6.0"], tmp_path).run(_OLD_CLIENT, url, str(tmp_path / "export"))
        sp.topic("by new").import_from(io.BytesIO((tmp_path / "export").read_bytes()))
        assert exported_job("by old") == exported_job("by new") == (exported_job("jobs")[0], None)
