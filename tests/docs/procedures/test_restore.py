"""The manual's snapshot for a move to another Redis, on real files of Redis."""

from pathlib import Path

import pytest

from tests.docs.procedures.terminal import FLAVOUR, Terminal, block
from tests.harness.support import redis_server

pytestmark = [pytest.mark.slow, pytest.mark.needs_server(FLAVOUR)]


def test_snapshot_for_an_own_redis_replaces_the_previous_one_only_if_it_is_whole(
    terminal: Terminal, volume: Path
) -> None:
    take_snapshot = block("kubernetes.md", "--rdb")
    (dump := terminal.folder / "dump.rdb").write_bytes(b"previous")
    with redis_server(volume, FLAVOUR, "--appendonly", "yes", "--repl-diskless-sync-delay", "0") as server:
        terminal.env["REDIS_PORT"] = str(server.port)
        for _ in terminal.fail_each_step(take_snapshot):
            assert dump.read_bytes() == b"previous"
    assert b"later" in dump.read_bytes()
