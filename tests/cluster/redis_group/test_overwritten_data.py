"""The start script of the shipped groups keeps what a full copy overwrites, and the manual's steps recover it."""

import os
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path

import pytest

from simpul_server.cli.host.redis_setup import KEEP_SCRIPT
from tests.cluster.redis_group.status import wait_until_on_disk
from tests.harness.manual_pages import page
from tests.harness.redis.leftovers import leftovers_removed
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import GroupMember
from tests.harness.redis.simulated_disk import DiskMember
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEADLINE_S, redis_server, wait_until

FLAVOURS = cases(("redis-6.2", "redis-7", "redis-8", "valkey-9"), in_ci=["redis-7", "valkey-9"])
(MAKE_SNAPSHOT,) = (block.text for block in page("docs/operate/backup.md").blocks if "--dir overwritten" in block.text)


class KeptServer(DiskMember):
    def command(self, *options: str) -> list[str]:
        return ["sh", str(KEEP_SCRIPT), str(self.folder), *super().command(*options)]

    def write(self, key: str) -> None:
        ask(self, "REPLICAOF", "NO", "ONE")
        ask(self, "SET", key, os.urandom(1000))

    def copy(self, source: GroupMember) -> None:
        ask(self, "REPLICAOF", "127.0.0.1", source.port)
        wait_until(lambda: self.info().get("master_link_status") == "up", "the full copy")
        wait_until_on_disk(self)

    def rewrite(self) -> None:
        ask(self, "BGREWRITEAOF")
        wait_until_on_disk(self)
        self.wait_for_links()

    def wait_for_links(self) -> None:
        """Waits until the links are those of the current files, and no others."""
        wait_until(lambda: inodes(self.folder / "aof-links") == inodes(self.folder), "the links")


def inodes(folder: Path) -> set[int] | None:
    """Those of the append-only file's parts; None if they change meanwhile."""
    try:
        return {part.stat().st_ino for part in (*folder.glob("appendonly.aof"), *folder.glob("appendonlydir/*"))}
    except FileNotFoundError:
        return None


@pytest.fixture(params=FLAVOURS)
def flavour(request):
    return request.param


@pytest.fixture
def servers(tmp_path, flavour):
    """A server under the script, and a primary with other data."""
    server, source = KeptServer(tmp_path / "server", flavour), GroupMember(tmp_path / "source", flavour)
    with ExitStack() as stack:
        for member in (server, source):
            stack.callback(member.kill)
            member.start()
        ask(source, "REPLICAOF", "NO", "ONE")
        ask(source, "SET", "copied", os.urandom(1000))
        yield server, source


def recovered_keys(server: KeptServer, flavour: str) -> set[bytes]:
    folder = server.folder.with_name("recovery")
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(server.folder / "overwritten", folder / "overwritten")
    environment = {"PATH": f"{Path(server.binary).parent}:{os.environ['PATH']}"}
    subprocess.run(["sh", "-c", MAKE_SNAPSHOT], cwd=folder, env=environment, check=True, timeout=DEADLINE_S)
    with redis_server(folder, flavour, "--dbfilename", "redis.rdb") as restored:
        return set(ask(restored, "KEYS", "*"))


def test_data_before_the_last_full_copy_is_recovered_after_backups_rewrites_and_a_restart(servers, flavour):
    server, source = servers
    server.write("in the base")
    server.rewrite()
    server.write("appended")
    server.copy(source)
    server.wait_for_links()

    ask(server, "SAVE")
    saved_at = (server.folder / "dump.rdb").stat().st_mtime

    def writes_after_the_snapshot() -> bool:
        server.write("later")
        return server.append_only_file.stat().st_mtime > saved_at

    wait_until(writes_after_the_snapshot, "a write with a later time than the snapshot")
    server.rewrite()
    server.kill()
    server.start()
    assert recovered_keys(server, flavour) == {b"in the base", b"appended"}

    server.copy(source)
    server.wait_for_links()
    assert recovered_keys(server, flavour) == {b"copied", b"later"}


@pytest.mark.parametrize("flavour", cases(("redis-7", "redis-8", "valkey-9"), in_ci=["redis-8"]))
def test_data_is_kept_if_the_full_copy_takes_seconds_to_load(servers, flavour):
    """Redis 8 rewrites its manifest before it loads the copy, and the script sees that manifest too."""
    server, source = servers
    server.write("only here")
    server.wait_for_links()
    server.disk.set_fsync_ms(20)  # so that the manifest gets a later time than the snapshot
    ask(server, "CONFIG", "SET", "key-load-delay", 2_500_000)
    server.copy(source)
    server.wait_for_links()
    assert recovered_keys(server, flavour) == {b"only here"}


def test_start_removes_the_files_of_interrupted_rewrites_and_copies(tmp_path):
    server = KeptServer(tmp_path / "server")
    with leftovers_removed(server.folder):
        server.start()
        server.kill()


@pytest.mark.release
def test_data_is_kept_if_everything_is_killed_before_the_script_notices_the_copy(servers, flavour):
    server, source = servers
    server.write("only here")
    server.rewrite()
    server.kill()
    unwatched = GroupMember(server.folder, flavour).start()
    try:
        KeptServer.copy(unwatched, source)
    finally:
        unwatched.kill()
    server.start()
    assert recovered_keys(server, flavour) == {b"only here"}


@pytest.mark.release
def test_emptied_server_keeps_the_earlier_data_through_its_next_full_copy(servers, flavour):
    """A restore empties all servers but one."""
    server, source = servers
    server.write("only here")
    server.wait_for_links()
    server.copy(source)
    server.wait_for_links()
    server.kill()
    for name in ("appendonlydir", "appendonly.aof", "dump.rdb"):
        if (server.folder / name).exists():
            (server.folder / name).rename(server.folder / f"aside-{name}")
    server.start()
    server.wait_for_links()
    server.copy(source)
    server.wait_for_links()
    assert recovered_keys(server, flavour) == {b"only here"}
