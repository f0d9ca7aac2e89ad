"""This host as `install.sh` of any release has set it up: its settings, its units and its Redis."""

import os
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from simpul.common.saved_text import NotUnicode, text_of, unquoted

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.local_redis import flush, parse_info
from simpul_server.settings import config, redis_url
from simpul_server.settings.config import Config
from simpul_server.settings.definitions import SETTINGS

NODE_ENV = Path("/etc/simpul/node.env")
REDIS_CLI = Path("/usr/local/bin/simpul-redis-cli")
REDIS_FOLDER = Path("/var/lib/simpul-redis")
BACKUP_FOLDER = "/var/backups/simpul"
POLL_EVERY_S = 0.5
_REDIS_TIMEOUT_S = 10.0


@dataclass(frozen=True, slots=True)
class Machine:
    settings: Config
    has_redis: bool
    """False if the cluster was made with `--redis-url`."""

    @classmethod
    def load(cls) -> Self:
        """Reads the node's settings, and makes them the environment of this process, from which requests take the root
        key and the certificate authority. Raises Failure or ConfigError."""
        try:
            saved = settings_in(NODE_ENV)
        except FileNotFoundError:
            raise Failure(f"{NODE_ENV} does not exist: run this on a host that `simpul init` has set up") from None
        except OSError as error:
            raise Failure(f"{NODE_ENV} cannot be read ({error.strerror}): run this as root") from None
        for name in ("SIMPUL_KEY", "SIMPUL_KEY_FILE", *(setting.env for setting in SETTINGS)):
            os.environ.pop(name, None)
        os.environ.update(saved)
        return cls(config.load(), REDIS_CLI.exists())

    @property
    def name(self) -> str:
        return self.settings.node_id

    @property
    def url(self) -> str:
        return self.settings.self_url

    @property
    def redis_address(self) -> str:
        return f"{self.address}:6379"

    @property
    def address(self) -> str:
        return self.settings.peer_address.host

    @property
    def is_in_group(self) -> bool:
        """Whether this host's Redis is a server of a replication group."""
        return self.has_redis and redis_url.parse(self.settings.redis_url).topology is redis_url.Topology.GROUP

    @property
    def redis_hosts(self) -> list[str]:
        """The hosts that REDIS_URL names."""
        return [redis_url.split(seed)[0] for seed in redis_url.parse(self.settings.redis_url).seeds]


def read_node_env(path: Path) -> str:
    """Raises Failure or OSError."""
    try:
        return text_of(path.read_bytes())
    except NotUnicode as error:
        raise Failure(f"{path} cannot be read: {error}. Save it as UTF-8") from None


def settings_in(path: Path) -> dict[str, str]:
    """The variables of a node.env. It warns of everything that systemd would skip. Raises Failure or OSError."""
    text = read_node_env(path)
    if text.encode() != path.read_bytes():
        note(f"save {path} as UTF-8 without a byte order mark: systemd skips its first line, or refuses it")
    settings = {}
    for number, line in enumerate(map(str.strip, text.splitlines()), 1):
        name, equals, value = line.partition("=")
        if equals and name.strip().isidentifier():
            settings[name.strip()] = unquoted(value.strip())
        elif line and not line.startswith(("#", ";")):
            note(f"line {number} of {path} is skipped, because it is not NAME=VALUE")
    return settings


def run(*command: str | Path, timeout_s: float | None = None) -> str:
    """Runs a program, and returns its output. Raises Failure."""
    shown = " ".join(map(str, command))
    try:
        done = subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            errors="replace",
            timeout=timeout_s,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise Failure(f"`{shown}` did not end within {timeout_s:g} s") from None
    except OSError as error:
        raise Failure(f"`{shown}` cannot be run: {error.strerror}") from None
    if done.returncode:
        output = " ".join((done.stderr or done.stdout).split())[-500:]
        raise Failure(f"`{shown}` failed: {output or f'exit code {done.returncode}'}")
    return done.stdout.strip()


def redis(*words: str) -> str:
    """Sends a command to this host's Redis. With `-h ADDRESS`, to that of another host. Raises Failure."""
    return run(REDIS_CLI, "-e", *words, timeout_s=_REDIS_TIMEOUT_S)


def redis_info(*options: str) -> dict[str, str]:
    return parse_info(redis(*options, "INFO"))


def unit_property(unit: str, name: str) -> str:
    return run("systemctl", "show", "--value", f"--property={name}", unit)


def is_running(unit: str) -> bool:
    return unit_property(unit, "ActiveState") not in ("inactive", "failed")


def replace_file(path: Path, content: bytes, mode: int = 0o644) -> None:
    """Writes a file in one step, which a power cut does not undo. A file that exists keeps its owner."""
    scratch = path.with_suffix(".new")
    scratch.touch(mode=0o600)
    scratch.write_bytes(content)
    scratch.chmod(mode)
    if path.exists():
        replaced = path.stat()
        os.chown(scratch, replaced.st_uid, replaced.st_gid)
    flush(scratch)
    scratch.replace(path)
    flush(path.parent)


def wait_for(obstacle: Callable[[], str], timeout_s: float) -> str:
    """Polls until `obstacle` returns no text and raises no Failure. After the timeout, returns what is still wrong."""
    ends_at = time.monotonic() + timeout_s
    while True:
        try:
            found = obstacle()
        except Failure as failure:
            found = failure.message
        if not found or time.monotonic() >= ends_at:
            return found.rstrip(".")
        time.sleep(POLL_EVERY_S)
