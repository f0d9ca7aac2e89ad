"""New workers finish the jobs that earlier releases have begun, whose steps have returned library objects."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.network.chat_completions import ChatServer, completion
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, START_MOST_S, NodeProcess, RedisServer, running
from tests.typescript.package import SOURCES, built, bundle_client, run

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


@pytest.mark.release
@pytest.mark.parametrize("first", ["0.13.0", "0.18.0"])
def test_replay_after_the_upgrade_gets_the_same_models(tmp_path: Path, server: RedisServer, first: str) -> None:
    old = {"PYTHONPATH": Release(COMMITS[first], tmp_path).python_path}
    node, seen = NodeProcess(tmp_path, server.url, **PATIENT), []
    with running([node]), ChatServer(lambda _: completion('{"name": "Paris"}')) as provider:
        for phase, release in (("begin", old), ("finish", {})):
            env = os.environ | provider.environment | {"SIMPUL_URL": node.url} | release
            command = [sys.executable, "-P", "-c", WORKER, "agents", phase]
            output = subprocess.run(
                command, env=env, stdout=subprocess.PIPE, timeout=START_MOST_S * 2, check=True
            ).stdout
            seen.append(json.loads(output.splitlines()[0]))
    assert (seen[0], len(provider.requests)) == (seen[1], 4)
    assert ("refusal" in seen[0][0][0]) == (first == "0.13.0")


TYPESCRIPT_WORKERS = """
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import superjson from "superjson";

const [old, current] = process.argv.slice(1).map(createRequire(import.meta.url));

class Row {
  constructor(fields) {
    Object.assign(this, fields);
  }
}

/** What the step returns in the first release, and in a replay by the second. */
async function replay(releases, value) {
  const [topic, seen] = [crypto.randomUUID(), []];
  for (const { currentJob, Simpul } of releases) {
    const sp = new Simpul({ timeoutMs: 60_000 });
    const tasks = sp.tasks(topic, { keepMs: 600_000, transformer: superjson });
    const job = await tasks.enqueue("run", [], { id: "j" });
    if (seen.length > 0) await job.signal("deployed");
    tasks.worker({
      async run() {
        seen.push(await currentJob().step("save", () => (seen.length > 0 ? "repeated" : value)));
        await currentJob().waitFor("deployed");
      },
    });
    await sp.runWorkers({ burst: true });
    await sp.close();
  }
  return seen;
}

const at = new Date(0);
const expected = [{ at: at.toJSON() }, at, 1n];
assert.deepEqual(await replay([old, current], [new Row({ at }), at, 1n]), [expected, expected]);
"""


@pytest.mark.release
def test_typescript_replay_after_the_upgrade_gets_the_same_values(tmp_path: Path, server: RedisServer) -> None:
    current, old = built(), tmp_path / "old.cjs"
    bundle_client(Release(COMMITS["0.13.0"], tmp_path).tree, old)
    with running([node := NodeProcess(tmp_path, server.url, **PATIENT)]):
        env = os.environ | {"SIMPUL_URL": node.url}
        run("node", "--input-type=module", "-e", TYPESCRIPT_WORKERS, old, current, cwd=SOURCES, env=env)
