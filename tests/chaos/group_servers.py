"""The replication group of a run: the variants of its set-up, and the steps that its nemeses share."""

import re
import shlex
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from simpul_server.tls import private_authority
from tests.chaos.faulty_redis import FillableDisk
from tests.harness.manual_pages import page
from tests.harness.redis.replication_group import GroupMember, ReplicationGroup
from tests.harness.redis.simulated_disk import DiskServer
from tests.harness.support import DEFAULT_FLAVOUR, free_port, server_binaries

SERVERS = 3
_AS_SHIPPED = {
    "stop-writes-on-bgsave-error": "no",
    "min-replicas-to-write": "1",
    "min-replicas-max-lag": "5",
}
_USER, _PASSWORD = "simpul", "a-long-password"


class Variant(NamedTuple):
    flavour: str = DEFAULT_FLAVOUR
    has_tls: bool = False
    host: str = "127.0.0.1"
    """How REDIS_URL names the servers."""
    announces_host: bool = False
    """Whether replicas announce that name. Otherwise their primary lists them by their IP address."""
    has_user: bool = False
    """Whether the nodes have the restricted Redis user of the manual."""


VARIANTS = (
    Variant(has_user=True),
    Variant("redis-6.2", has_tls=True, host="localhost", has_user=True),
    Variant("redis-8", has_tls=True, has_user=True),
    Variant("redis-7", host="localhost", announces_host=True),
    Variant("valkey-9", has_tls=True, host="localhost", announces_host=True, has_user=True),
    Variant("redis-6.2"),
    Variant("redis-8", host="localhost"),
)


def variant_for(seed: int) -> Variant:
    """Seeds take turns among the variants whose server is installed."""
    installed = [variant for variant in VARIANTS if variant.flavour in server_binaries()]
    return installed[seed % len(installed)]


class FaultyMember(FillableDisk, GroupMember):
    """Nodes and replicas use `address`. With TLS that has a port of its own, and faults still use the plain one."""

    def __init__(self, folder: Path, variant: Variant, *options: str) -> None:
        settings, tls_port = dict(_AS_SHIPPED), free_port()
        if variant.has_tls:
            settings |= {
                "tls-port": str(tls_port),
                "tls-replication": "yes",
                "tls-auth-clients": "no",
                "tls-cert-file": str(folder.parent / "redis.pem"),
                "tls-key-file": str(folder.parent / "redis-key.pem"),
                "tls-ca-cert-file": str(folder.parent / "ca.pem"),
            }
        if variant.announces_host:
            settings["replica-announce-ip"] = variant.host
        arguments = [word for name, value in settings.items() for word in (f"--{name}", value)]
        user = ["--user", _USER, *_user_rules()] if variant.has_user else []
        super().__init__(folder, variant.flavour, *arguments, *user, *options)
        self.address = f"{variant.host}:{tls_port if variant.has_tls else self.port}"

    def allow_fsync_reports(self) -> None:
        """Gives the restricted user its optional permissions, until the next restart."""
        with self.client() as client:
            client.execute_command("ACL", "SETUSER", _USER, "+config|get", "+latency|history")

    @property
    def log_text(self) -> str:
        return (self.folder / "server.log").read_text()


class FaultyDiskMember(DiskServer, FaultyMember):
    """The same on a simulated disk."""


def _user_rules() -> list[str]:
    """Those of the commands that the manual gives for a group."""
    manual = page("docs/reference/redis-user.md")
    text = manual.section("Create the user") + manual.section("A replication group")
    commands = re.findall(f"^redis-cli ACL SETUSER {_USER} (.+)$", text.replace("\\\n", ""), re.MULTILINE)
    return shlex.split(" ".join(commands))


class FaultyGroup(ReplicationGroup):
    servers: list[FaultyMember]

    def __init__(self, folder: Path, variant: Variant, *options: str, member: type[FaultyMember]) -> None:
        super().__init__([member(folder / f"redis{number}", variant, *options) for number in range(SERVERS)])
        self._folder = folder
        self._variant = variant

    @property
    def url(self) -> str:
        user = f"{_USER}:{_PASSWORD}@" if self._variant.has_user else ""
        servers = user + ",".join(server.address for server in self.servers)
        if self._variant.has_tls:
            return f"rediss+group://{servers}?ssl_ca_certs={self._folder}/ca.pem"
        return f"redis+group://{servers}"

    def full_copies(self) -> int:
        """How many the running processes have begun to send."""
        return sum(server.info("stats").get("sync_full", 0) for server in self.servers)


@contextmanager
def faulty_group(folder: Path, variant: Variant, *options: str, fsync_ms: float | None = None) -> Iterator[FaultyGroup]:
    """Three unassigned servers. With `fsync_ms`, they are on simulated disks whose fsyncs take that long."""
    folder.mkdir(parents=True, exist_ok=True)
    if variant.has_tls:
        private_authority.make_for([variant.host], folder, *private_authority.authority_in(folder), "redis")
    group = FaultyGroup(folder, variant, *options, member=FaultyMember if fsync_ms is None else FaultyDiskMember)
    with ExitStack() as stack:
        for server in group.servers:
            stack.callback(server.kill)
            if isinstance(server, DiskServer):
                server.disk.set_fsync_ms(fsync_ms)
            server.start()
        yield group
