"""Workers of this checkout and of 0.13.0 finish each other's jobs, whose steps have returned the models of an SDK."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.network.chat_completions import ChatServer, completion
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, PATIENT, START_MOST_S, NodeProcess, RedisServer, running

WORKER = """
import json, sys, threading
from openai import OpenAI
from openai.types.chat import ChatCompletion, ParsedChatCompletion
from pydantic import BaseModel
from simpul import Simpul, current_job

sp, model, has_run = Simpul(timeout=60), OpenAI(max_retries=0).chat.completions, threading.Event()
topic, phase = sys.argv[1:]
QUESTION = {"model": "m", "messages": [{"role": "user", "content": "Where?"}]}

class City(BaseModel):
    name: str
    country: str = "France"

def parse() -> ParsedChatCompletion[City]:
    return model.parse(**QUESTION, response_format=City)

def several() -> list[ChatCompletion]:
    return [model.create(**QUESTION)]

@sp.task(topic, keep=3600)
def agent():
    job = current_job()
    reply, (listed,) = job.step("ask", model.create, **QUESTION), job.step("several", several)
    sent = [reply.choices[0].message.to_dict(), listed.to_dict(), job.step("parse", parse).to_dict(warnings=False)]
    print(json.dumps([sent, job.step("untyped", lambda: model.create(**QUESTION))]))
    has_run.set()
    job.wait_for("deployed")

job = agent.options(id="j").enqueue()
if phase == "finish":
    job.signal("deployed")
with sp.running_workers():
    assert has_run.wait(60)
    if phase == "finish":
        job.result(60)
"""


@pytest.mark.slow
@pytest.mark.parametrize("first", ["0.13.0", "checkout"])
def test_replay_by_the_other_release_gets_the_same_models(tmp_path: Path, server: RedisServer, first: str) -> None:
    old = {"PYTHONPATH": Release(COMMITS["0.13.0"], tmp_path).python_path}
    node, seen = NodeProcess(tmp_path, server.url, **PATIENT), []
    with running([node]), ChatServer(lambda _: completion('{"name": "Paris"}')) as provider:
        for phase, release in zip(("begin", "finish"), (old, {}) if first == "0.13.0" else ({}, old), strict=True):
            env = os.environ | provider.environment | {"SIMPUL_URL": node.url} | release
            command = [sys.executable, "-P", "-c", WORKER, "agents", phase]
            output = subprocess.run(
                command, env=env, stdout=subprocess.PIPE, timeout=START_MOST_S * 2, check=True
            ).stdout
            seen.append(json.loads(output.splitlines()[0]))
    assert (seen[0], len(provider.requests)) == (seen[1], 4)
    assert ("refusal" in seen[0][0][0]) == (first == "0.13.0")


@pytest.mark.release
def test_status_falls_back_on_a_node_that_always_sends_the_results_of_steps(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.tasks.jobs._old_nodes.until", 0.0)
    node = Release(COMMITS["0.13.0"], tmp_path).install(NodeProcess(tmp_path, server.url, **PATIENT))
    with running([node]), Simpul(node.url, timeout=DEADLINE_S) as sp:
        assert sp.enqueue("reports", "report").status().state == "ready"
