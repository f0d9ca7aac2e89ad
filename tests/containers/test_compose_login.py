"""The programs that the service `redis-login` of docker/docker-compose.yml writes, beside imitations of the images."""

import re
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.harness.redis.leftovers import leftovers_removed
from tests.harness.support import ROOT

IS_OWN_SERVER = {
    "redis:7": '[ "$1" = redis-server ]',
    "redis:8": '[ "$(command -v "$1")" = "$(dirname "$0")/redis-server" ]',
    "valkey:9": '[ "$1" = valkey-server ]',
}
"""How the entry point of each official image recognizes its server. It drops root for no other command."""


class Container:
    def __init__(self, folder: Path, image: str) -> None:
        product = image.partition(":")[0]
        self.login, self.programs, self.data = (folder / name for name in ("login", "bin", "data"))
        for path in (self.login, self.programs, self.data):
            path.mkdir()
        self._add_program("docker-entrypoint.sh", f'{IS_OWN_SERVER[image]} && export RUN_AS={product}\nexec "$@"')
        self._add_program(f"{product}-server", 'echo "${RUN_AS:-root}" "$@"')
        if product == "valkey":
            (self.programs / "redis-server").symlink_to("valkey-server")
        service = yaml.safe_load((ROOT / "docker/docker-compose.yml").read_text())["services"]["redis-login"]
        *shell, script = service["entrypoint"]
        self.run(*shell, re.sub("/(login|data)", rf"{folder}/\1", script.replace("$$", "$")))

    def _add_program(self, name: str, text: str) -> None:
        (self.programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.programs / name).chmod(0o755)

    def run(self, *command: str) -> str:
        environment = {"PATH": f"{self.login}:{self.programs}:/usr/bin:/bin"}
        return subprocess.check_output(command, env=environment, cwd=self.data, text=True)

    def start_redis(self) -> str:
        return self.run("docker-entrypoint.sh", "redis-server", "--include", f"{self.login}/redis.conf", "--save", "")


@pytest.mark.parametrize("image", IS_OWN_SERVER)
def test_server_runs_as_the_user_of_its_image_and_without_leftover_files(tmp_path: Path, image: str) -> None:
    container, user = Container(tmp_path, image), image.partition(":")[0]
    with leftovers_removed(container.data):
        assert container.start_redis() == f"{user} --include {container.login}/redis.conf --save \n"


def test_asking_for_the_version_leaves_the_file_of_a_running_rewrite(tmp_path: Path) -> None:
    container = Container(tmp_path, "valkey:9")
    (rewrite := container.data / "temp-rewriteaof-7.aof").touch()
    assert (container.run("redis-server", "--version"), rewrite.exists()) == ("root --version\n", True)
