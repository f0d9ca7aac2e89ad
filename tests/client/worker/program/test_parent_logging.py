"""A program that sets up logging or Sentry only in the parent of its worker processes gets the dead letters there."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import JobFailed, Simpul

from tests.harness.support import DEADLINE_S

PROGRAM = """
import logging, os, sys
import sentry_sdk
from sentry_sdk.integrations.logging import LoggingIntegration
from simpul import Simpul
from simpul.worker_program.program import run_worker

sp = Simpul()

@sp.task(sp.topic(os.environ["TOPIC"], max_deliveries=1))
def charge():
    raise KeyError("card 7")

class Printer(sentry_sdk.transport.Transport):
    def capture_envelope(self, envelope):
        if event := envelope.get_event():
            error = event["exception"]["values"][-1]
            print(event["logentry"]["message"], error["type"], "in", error["stacktrace"]["frames"][-1]["function"])

if __name__ == "__main__":
    if sys.argv[1] == "logging":
        logging.basicConfig(stream=sys.stdout)
    else:
        sentry_sdk.init("http://key@127.0.0.1:1/1", transport=Printer, auto_enabling_integrations=False,
                        integrations=[LoggingIntegration(event_level=logging.ERROR)])
    run_worker("shop:sp", processes=1, log_level="INFO")
"""


@pytest.mark.slow
@pytest.mark.parametrize("setup", ["logging", "sentry"])
def test_dead_letter_is_logged_in_the_parent_if_children_lack_its_setup(
    sp: Simpul, urls: list[str], name: Callable[[], str], tmp_path: Path, setup: str
) -> None:
    (tmp_path / "shop.py").write_text(PROGRAM)
    job = sp.enqueue(topic := name(), "charge", keep=60)
    command, env = [sys.executable, "shop.py", setup], {**os.environ, "TOPIC": topic, "SIMPUL_URL": ",".join(urls)}
    with subprocess.Popen(command, cwd=tmp_path, env=env, stdout=subprocess.PIPE, text=True) as worker:
        try:
            with pytest.raises(JobFailed):
                job.result(DEADLINE_S)
        finally:
            worker.terminate()
        output, _ = worker.communicate(timeout=DEADLINE_S)
    assert output.count("is a dead letter") == 1
    assert "KeyError" in output
    assert "in charge" in output, "the traceback has the frame of the task"
