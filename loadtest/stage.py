"""The processes of one measurement, and the options that size it. Everything started here ends with the stage."""

import argparse
import os
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from importlib.util import find_spec
from itertools import count
from pathlib import Path
from typing import Any

from loadtest.rounds import Figure, in_turns
from tests.harness.nodes.releases import node_command
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    ROOT,
    START_MOST_S,
    NodeProcess,
    RedisServer,
    founders,
    running,
    server_binaries,
    wait_until,
)

STOP_S = 10
_numbers = count()


class BenchError(Exception):
    """What was measured did not do its work, so there is no figure."""


class Missing(Exception):
    """A program or library is not installed."""

    def __init__(self, what: str, command: str) -> None:
        super().__init__(f"{what} is not installed (`{command}`)")


def new_name() -> str:
    """A name for a topic, lock or key that no earlier round has used."""
    return f"bench-{next(_numbers):05d}"


def program(name: str) -> str:
    """The path of a program from the Debian package of that name. Raises Missing."""
    found = shutil.which(name) or shutil.which(name, path="/usr/sbin")
    if found is None:
        raise Missing(name, f"apt-get install {name}")
    return found


def require_library(module: str, package: str) -> None:
    if find_spec(module) is None:
        raise Missing(package, "pip install -e '.[test,load]'")


def pid(server: NodeProcess | RedisServer) -> int:
    assert server.process
    return server.process.pid


def run_from(tree: Path, node: NodeProcess) -> None:
    """Makes the node run the server, client and scripts of that checkout."""
    node.env["PYTHONPATH"] = os.pathsep.join((str(tree / "service"), str(tree / "client")))
    node.command = node_command(tree)


class Stage(ExitStack):
    def __init__(self, options: argparse.Namespace) -> None:
        super().__init__()
        self.options = options
        self.notes: list[str] = []
        """Sentences to show below the tables."""
        self._root = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="simpul-bench-")))

    def size(self, full: int, quick: int) -> int:
        return quick if self.options.quick else full

    def rounds(self, usual: int) -> int:
        return self.options.rounds or self.size(usual, 1)

    def turns(self, sides: Mapping[str, Callable[[], Figure]], rounds: int = 5) -> dict[str, list[Figure]]:
        return in_turns(sides, self.rounds(rounds), warm_up=not self.options.quick)

    @contextmanager
    def if_installed(self) -> Iterator[None]:
        """Leaves the block when something is missing, and names that below the tables."""
        try:
            yield
        except Missing as missing:
            self.notes.append(f"Left out: {missing}.")

    @contextmanager
    def part(self) -> Iterator["Stage"]:
        """A stage whose processes stop with the block, so that they take no time from later rows. Its notes stay."""
        with Stage(self.options) as part:
            yield part
        self.notes += [note for note in part.notes if note not in self.notes]

    def folder(self) -> Path:
        return Path(tempfile.mkdtemp(dir=self._root))

    def redis(self, *options: str, kind: type[RedisServer] = RedisServer) -> RedisServer:
        """The newest installed server, with an AOF that is synced every second and never rewritten."""
        if not server_binaries():
            raise Missing("Redis", "make redis")
        aof = ("--appendonly", "yes", "--appendfsync", "everysec", "--auto-aof-rewrite-percentage", "0")
        server = kind(self.folder(), DEFAULT_FLAVOUR, *aof, *options)
        self.callback(server.kill)
        return server.start()

    def nodes(self, redis: RedisServer, count: int, tree: Path | None = None, **settings: str) -> list[NodeProcess]:
        """A cluster that is ready. With `tree`, its nodes run that checkout."""
        nodes = founders(self.folder(), redis.url, count, SIMPUL_LOG_LEVEL="warning", **settings)
        if tree:
            for node in nodes:
                run_from(tree, node)
        return self.enter_context(running(nodes))

    def node(self, redis: RedisServer, tree: Path | None = None, **settings: str) -> NodeProcess:
        return self.nodes(redis, 1, tree, **settings)[0]

    def start(self, *command: str, env: Mapping[str, str] = {}, **options: Any) -> subprocess.Popen[str]:
        process = subprocess.Popen(command, cwd=ROOT, env={**os.environ, **env}, text=True, **options)
        self.enter_context(process)
        self.callback(_stop, process)
        return process

    def serve(self, port: int, *command: str) -> subprocess.Popen[str]:
        """Starts a server, and waits until it listens."""
        log = self.folder() / "log"
        with log.open("w") as output:
            process = self.start(*command, stdout=output, stderr=output)

        def listens() -> bool:
            if process.poll() is not None:
                raise BenchError(f"{command[0]} ended with {process.returncode}: {log.read_text()[-1000:]}")
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", port)) == 0

        wait_until(listens, f"{command[0]} to listen", START_MOST_S)
        return process


def _stop(process: subprocess.Popen[str]) -> None:
    process.terminate()
    try:
        process.wait(STOP_S)
    except subprocess.TimeoutExpired:
        process.kill()
