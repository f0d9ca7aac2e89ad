"""Runs a Node program on a peer's library or on Simpul's TypeScript client.

One process serves all rounds, so that its code is compiled and warm.
"""

import shutil
import subprocess
from collections.abc import Iterable
from functools import partial
from pathlib import Path

from loadtest.peers import Works
from loadtest.stage import BenchError, Missing, Stage, new_name
from tests.harness.support import ROOT, free_port

MODULES = ROOT / "build" / "peers" / "node_modules"


def start(stage: Stage, program: str, library: str, works: Iterable[str]) -> Works:
    """Starts the program and its servers. Raises Missing."""
    return connect(stage, program, library, works, _start_servers(stage, library))


def serve(stage: Stage, program: str, library: str) -> str:
    """Starts a program that is a web server, and its servers. Returns its URL. Raises Missing."""
    command = _command(program, library, _start_servers(stage, library))
    port = free_port()
    stage.serve(port, "env", f"NODE_PATH={MODULES}", *command, str(port))
    return f"http://127.0.0.1:{port}"


def _start_servers(stage: Stage, library: str) -> int:
    """Returns the port that the library connects to."""
    require(library)
    redis = stage.redis()
    return stage.node(redis).port if library == "Simpul" else redis.port


def _command(program: str, library: str, port: int) -> tuple[str, ...]:
    return "node", str(Path(__file__).with_name(program)), library.lower(), str(port)


def connect(stage: Stage, program: str, library: str, works: Iterable[str], port: int) -> Works:
    """Starts the program as a client of the server at this port."""
    command = _command(program, library, port)
    client = stage.start(*command, env={"NODE_PATH": str(MODULES)}, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def do(work: str, times: int) -> float:
        assert client.stdout
        print(work, new_name(), times, file=client.stdin, flush=True)
        if not (line := client.stdout.readline()):
            raise BenchError(f"the program for {library} ended in {work}")
        return float(line)

    return {work: partial(do, work) for work in works}


def require(library: str) -> None:
    """Raises Missing unless a program can load the library. Simpul's client is built first."""
    if library == "Simpul":
        subprocess.run(["make", "--silent", "js"], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
        if not (shutil.which("node") and (ROOT / "client/js/dist").is_dir()):
            raise Missing("Node 20", "make node")
    elif not (shutil.which("node") and (MODULES / library.lower()).is_dir()):
        raise Missing(library, "npm install --prefix build/peers bullmq fastify ioredis rate-limiter-flexible")
