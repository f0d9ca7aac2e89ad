"""Writes the fixture of a release: `python -m tests.upgrade.write_fixture COMMIT`. The tests find it by themselves."""

import json
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

from tests.harness.nodes.releases import Release
from tests.harness.support import redis_server, running, wait_until
from tests.upgrade import contents
from tests.upgrade.stored_data import FIXTURES, RAFT_FILE, node_in, read_redis

_REPLAY = """
import sqlite3, sys
from PACKAGE.decisions.replicated.machine import DecisionMachine
machine = DecisionMachine()
for index, data in sqlite3.connect(sys.argv[1]).execute("SELECT idx, data FROM entries WHERE kind = 0 ORDER BY idx"):
    machine.apply(index, data)
sys.stdout.buffer.write(machine.save())
"""


def write(commit: str, work: Path) -> Path:
    release, out = Release(commit, work), work / "out"
    with redis_server(work / "redis") as server:
        node = release.install(node_in(work, server.url))

        def keep_folder(name: str) -> None:
            assert node.stop() == 0
            shutil.copytree(work / "n1", out / name, ignore=shutil.ignore_patterns("*-journal"))

        with running([node]):
            answers = contents.fill(node)
            keep_folder("log")
        with running([node]):
            for _ in range(16):
                node.ok("/cluster/settings", name="snapshot_entries", value=16)
            wait_until(lambda: node.get("/raft/state").json["snapshot_index"], "a snapshot")
            keep_folder("snapshot")
        stored = read_redis(server.kept_client())
    (out / "redis.json").write_text(json.dumps(stored))
    (out / "answers.json").write_text(json.dumps(answers))
    (out / "state.msgpack").write_bytes(release.run(_REPLAY, str(out / "log" / RAFT_FILE)))
    return _archived(out, FIXTURES / f"{commit}.tar.xz", work)


def _archived(folder: Path, path: Path, secret: Path) -> Path:
    """The archive says nothing of this machine: no owner, no time of a file, and not the folder `secret`."""
    with tarfile.open(path, "w:xz") as archive:
        for file in sorted(one for one in folder.rglob("*") if one.is_file()):
            assert str(secret).encode() not in file.read_bytes(), f"{file} has a path of this machine"
            member = tarfile.TarInfo(str(file.relative_to(folder)))
            member.size = file.stat().st_size
            with file.open("rb") as content:
                archive.addfile(member, content)
    return path


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as scratch:
        print(write(sys.argv[1], Path(scratch)))
