"""BullMQ, and Simpul's TypeScript client, through node_queues.cjs.

One process serves all rounds, so that its code is compiled and warm.
"""

import shutil
import subprocess
from functools import partial
from pathlib import Path

from loadtest.peers import Works
from loadtest.stage import BenchError, Missing, Stage, new_name
from tests.harness.support import ROOT

MODULES = ROOT / "build" / "peers" / "node_modules"
WORKS = ("delivery", "publish", "publish_serially", "publish_batches", "consume", "consume_serially", "consume_batches")


def start(stage: Stage) -> Works:
    """The side of BullMQ."""
    if not (shutil.which("node") and (MODULES / "bullmq").is_dir()):
        raise Missing("BullMQ", "npm install --prefix build/peers bullmq ioredis")
    return _start_program(stage, "bullmq", stage.redis().port)


def start_simpul(stage: Stage) -> Works:
    subprocess.run(["make", "--silent", "js"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    if not (shutil.which("node") and (ROOT / "client/js/dist").is_dir()):
        raise Missing("Node 20", "make node")
    return _start_program(stage, "simpul", stage.node(stage.redis()).port)


def _start_program(stage: Stage, library: str, port: int) -> Works:
    command = ("node", str(Path(__file__).with_suffix(".cjs")), library, str(port))
    client = stage.start(*command, env={"NODE_PATH": str(MODULES)}, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def do(work: str, times: int) -> float:
        assert client.stdout
        print(work, new_name(), times, file=client.stdin, flush=True)
        if not (line := client.stdout.readline()):
            raise BenchError(f"the program for {library} ended in {work}")
        return float(line)

    return {work: partial(do, work) for work in WORKS}
