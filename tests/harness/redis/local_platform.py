"""A platform for the driver of a restore: the Redis servers are processes of the test, and any step can fail."""

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.restore.platform import RestoreError, run
from tests.harness.support import RedisServer


class LocalPlatform:
    folder = "."
    mark = "restore-unfinished"
    outdated_files = ()
    manual = "docs/operate/backup.md"

    def __init__(self, servers: Sequence[RedisServer], node_url: str = "", **settings: str) -> None:
        self.processes = {f"127.0.0.1:{server.port}": server for server in servers}
        self.servers = list(self.processes)
        self.is_group = len(servers) > 1
        self.settings = settings
        self._node_url = node_url
        self._has_started = False
        self.steps_left = -1
        """The step that takes this to 0 has its effect, but then reports a broken connection."""

    def stop(self, servers: Sequence[str]) -> None:
        for name in servers:
            with self._step():
                if process := self.processes[name].process:
                    process.terminate()
                    process.wait()
                    self.processes[name].kill()

    def start(self) -> None:
        self._has_started = True
        for server in self.processes.values():
            with self._step():
                if server.process is None and not self.is_marked(server):
                    server.start()

    def is_marked(self, server: RedisServer) -> bool:
        return (server.folder / self.mark).exists()

    def run_on_volume(self, server: str, command: Sequence[str], stdin: IO[bytes] | None) -> str:
        process = self.processes[server]
        path = f"PATH={Path(process.binary).parent}{os.pathsep}{os.environ['PATH']}"
        with self._step():
            return run("sh", "-c", 'cd "$0" && exec "$@"', str(process.folder), "env", path, *command, stdin=stdin)

    def run_beside_redis(self, server: str, command: Sequence[str]) -> str:
        return self.run_on_volume(server, command, None)

    def run_simpul(self, *arguments: str) -> str:
        if not self._node_url:
            assert not self._has_started, "the restore has got as far as the nodes, and this test has none"
            raise RestoreError("no node responds")
        result = CliRunner().invoke(cli, [*arguments, "--url", self._node_url], catch_exceptions=False)
        if result.exit_code:
            raise RestoreError(result.stderr)
        return result.stdout

    @contextmanager
    def _step(self) -> Iterator[None]:
        yield
        self.steps_left -= 1
        if self.steps_left == 0:
            raise RestoreError("the connection broke")
