"""This host as `install.sh` of any release has set it up: its settings, its units and its Redis."""

import json
import os
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from simpul.common.saved_text import unquoted

from simpul_server.cli.common import Failure, note
from simpul_server.cli.host.start_redis import flush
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
            saved = NODE_ENV.read_bytes()
        except FileNotFoundError:
            raise Failure(f"{NODE_ENV} does not exist: run this on a host that `simpul init` has set up") from None
        except OSError as error:
            raise Failure(f"{NODE_ENV} cannot be read ({error.strerror}): run this as root") from None
        for name in ("SIMPUL_KEY", "SIMPUL_KEY_FILE", *(setting.env for setting in SETTINGS)):
            os.environ.pop(name, None)
        if (encoding := json.detect_encoding(saved)) != "utf-8":
            lost = "its first line" if encoding == "utf-8-sig" else "it"
            note(f"save {NODE_ENV} as UTF-8 without a byte order mark: systemd cannot read {lost} as it is")
        for line in saved.decode(encoding, "replace").splitlines():  # a comment may have any encoding
            name, equals, value = line.partition("=")
            if equals and name.strip().isidentifier():
                os.environ[name.strip()] = unquoted(value.strip())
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
    def redis_units(self) -> tuple[str, ...]:
        """In the order in which they start."""
        if not self.has_redis:
            return ()
        return ("simpul-redis",) if self.is_in_group else ("simpul-redis", "simpul-sentinel")


def run(*command: str | Path, timeout_s: float | None = None) -> str:
    """Runs a program, and returns its output. Raises Failure."""
    shown = " ".join(map(str, command))
    try:
        done = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=timeout_s, check=False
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
    """Sends a command to this host's Redis. With `-p 26379`, to its sentinel. Raises Failure."""
    return run(REDIS_CLI, "-e", *words, timeout_s=_REDIS_TIMEOUT_S)


def redis_info(*options: str) -> dict[str, str]:
    return dict(line.partition(":")[::2] for line in redis(*options, "INFO").splitlines())


def unit_property(unit: str, name: str) -> str:
    return run("systemctl", "show", "--value", f"--property={name}", unit)


def replace_file(path: Path, content: bytes, mode: int = 0o644) -> None:
    """Writes a file in one step, which a power cut does not undo."""
    scratch = path.with_suffix(".new")
    scratch.touch(mode=0o600)
    scratch.write_bytes(content)
    scratch.chmod(mode)
    flush(scratch)
    scratch.replace(path)
    flush(path.parent)


def tolerate_failed_snapshots() -> None:
    """Sets what `simpul init` up to 0.6.0 did not. By default Redis refuses writes and Sentinel's PING after a failed
    snapshot, although the append-only file has all data."""
    setting = "stop-writes-on-bgsave-error"
    try:
        if redis_info()["aof_enabled"] == "1" and redis("CONFIG", "GET", setting).endswith("yes"):
            redis("CONFIG", "SET", setting, "no")
            redis("CONFIG", "REWRITE")
    except Failure as failure:
        note(f"add `{setting} no` to redis.conf, or a failed snapshot will stop writes: {failure.message}")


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
