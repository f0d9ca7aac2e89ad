"""Runs `simpul up`, and tracks the processes that it starts."""

import os
import signal
import subprocess
from pathlib import Path

from tests.harness.nodes import forked_nodes
from tests.harness.support import DEADLINE_S, ROOT, START_MOST_S, free_ports, wait_until


class Up:
    """One running `simpul up`, its output and every process it started."""

    def __init__(self, folder: Path, *words: str, nodes: int = 3, is_forked: bool = True, sources: Path = ROOT) -> None:
        """A fork starts sooner, but has the command line of its parent."""
        self.data = folder
        self.ports = free_ports(nodes)
        self.urls = [f"http://127.0.0.1:{port}" for port in self.ports]
        self.output = folder.parent / f"{folder.name}-{self.ports[0]}.log"
        command = ["up", "--data", str(folder), "--metrics-port", "0"]
        command += ["--nodes", str(nodes), "--port", str(self.ports[0]), *words]
        env = {name: value for name, value in os.environ.items() if not name.startswith("SIMPUL_")}
        env["PYTHONPATH"] = str(sources / "service")
        with self.output.open("wb") as output:
            self.process = (
                forked_nodes.start(env, output, output, command)
                if is_forked
                else subprocess.Popen([*forked_nodes.PROGRAM, *command], env=env, stdout=output, stderr=output)
            )

    @property
    def said(self) -> str:
        return self.output.read_text()

    def ready(self) -> "Up":
        def is_ready() -> bool:
            assert self.process.poll() is None, self.said
            return "Simpul is ready" in self.said

        try:
            wait_until(is_ready, f"a ready cluster; see {self.output}", START_MOST_S)
        except AssertionError:
            self.process.kill()
            self.process.wait()
            raise
        return self

    def children(self) -> dict[str, int]:
        """Process ids by name, `redis` and `n1`..."""
        found = {}
        for number in _children_of(self.process.pid):
            environment = Path(f"/proc/{number}/environ").read_bytes().split(b"\0")
            names = [entry[8:].decode() for entry in environment if entry.startswith(b"NODE_ID=")]
            if b"-server 127.0.0.1:" in Path(f"/proc/{number}/cmdline").read_bytes():
                names = ["redis"]
            # Between fork and exec a child still looks like its parent: it has no name yet.
            for name in names:
                found[name] = number
        return found

    def end(self, number: int = signal.SIGINT, within_s: float = DEADLINE_S) -> int:
        self.process.send_signal(number)
        return self.process.wait(within_s)


def _children_of(pid: int) -> list[int]:
    return [int(number) for number in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]
