"""Runs a Redis server in a pod of the Helm chart, with the settings of `simpul init`.

The chart's values add to those settings, so the configuration is written again at each start. The chart can pin an
earlier image for these pods, so it must call this program in a way that such an image understands.
"""

import argparse
import json
import logging
import os
import re
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path

from simpul_server.cli.host import volume_lock, volume_marks
from simpul_server.cli.host.redis_setup import DEFAULT_MAXMEMORY, KEEP_SCRIPT, Instance, RedisSetup, conf_text
from simpul_server.development.redis_files import remove_leftovers
from simpul_server.runtime.private_files import sync_folder, write_atomically

_ALL_IPV4_ADDRESSES = "0.0.0.0"  # noqa: S104


class Pod:
    """The Redis server of one pod, and its volume."""

    def __init__(self, setup: RedisSetup, host: str, overrides: Mapping[str, str], bind: str) -> None:
        self.setup = setup
        self.server = next(server for server in setup.servers if server.host == host)
        self.folder = Path(self.server.folder)
        self._overrides = overrides
        self._bind = bind

    @property
    def is_in_group(self) -> bool:
        return len(self.setup.servers) > 1

    def write_conf(self, name: str) -> str:
        """Returns the file's path."""
        settings = self.setup.redis_settings(self.server) | {"bind": self._bind}
        if not self.is_in_group:
            settings["min-replicas-to-write"] = "0"
        write_atomically(self.folder / name, conf_text({**settings, **self._overrides}).encode())
        sync_folder(self.folder)
        return str(self.folder / name)


def claim_volume(pod: Pod) -> None:
    """Waits for a running restore. Exits if the data must not be used."""
    volume_lock.lock_for_server(pod.folder)
    if reason := volume_marks.why_blocked(pod.folder, is_group=pod.is_in_group):
        sys.exit(reason)


def run_group_server(pod: Pod) -> None:
    claim_volume(pod)
    command = pod.setup.group_command(pod.folder, pod.write_conf(volume_marks.GROUP_CONF))
    os.execv(command[0], command)  # noqa: S606


def run_server(pod: Pod) -> None:
    """Runs the only server of a small release."""
    if pod.is_in_group:  # each would start as a primary, and could empty the others
        sys.exit(
            "This image runs several Redis servers only as a replication group. Set the previous image again, and "
            "follow docs/operate/earlier-releases.md#move-the-chart-from-sentinel-to-a-group"
        )
    claim_volume(pod)
    remove_leftovers(pod.folder)
    program = pod.setup.redis_program
    os.execv(program, [program, pod.write_conf("redis.conf")])  # noqa: S606


COMMANDS = {"server": run_server, "group-server": run_group_server}


def pod_of(environment: Mapping[str, str]) -> Pod:
    """Reads what the chart sets. Exits if the image or the Secret is unfit."""
    program = shutil.which("redis-server") or shutil.which("valkey-server")
    if not program:
        sys.exit("This image has neither redis-server nor valkey-server. Build it from docker/Dockerfile, with apt")
    password = environment["REDIS_PASSWORD"]
    if not re.fullmatch(r"[A-Za-z0-9._~-]+", password):
        sys.exit("REDIS_PASSWORD is part of a URL, so it may have only letters, digits and ._~-. Change the Secret")
    overrides = {name: str(value) or '""' for name, value in json.loads(environment["REDIS_SETTINGS"]).items()}
    setup = RedisSetup(
        servers=[Instance(host, 6379, Path("/data")) for host in environment["REDIS_HOSTS"].split(",")],
        password=password,
        maxmemory=overrides.get("maxmemory", DEFAULT_MAXMEMORY),
        shared_folder=Path("/tls"),
        redis_program=program,
        script=KEEP_SCRIPT,
    )
    return Pod(setup, environment["POD_NAME"], overrides, environment.get("REDIS_BIND", _ALL_IPV4_ADDRESSES))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=COMMANDS)
    command = COMMANDS[parser.parse_args().command]
    logging.basicConfig(level=logging.INFO, format="%(name)s: %(message)s")
    os.umask(0o077)
    command(pod_of(os.environ))


if __name__ == "__main__":
    main()
