"""Repairs with nodes, scripts and clients of 0.12.0 beside those of this checkout."""

from pathlib import Path

import pytest
from click.testing import CliRunner
from simpul import Simpul, SimpulError
from simpul.cli.main import cli
from simpul.cli.queue_commands import queue_options

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import complete_upgrade, stage, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, RedisServer, founders, running, wait_until

OLD_CLIENT = """
import sys
from simpul import Simpul
topic = Simpul(sys.argv[1], timeout=60).topic("old client")
topic.subscribe("mails")
topic.pause()
print(topic.purge(), topic.redrive(), topic.search("j"), topic.rerun(["j"], step="s")[0].reason)
"""


def take(node: NodeProcess, topic: str) -> dict[str, str]:
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]}


def bury_family(node: NodeProcess, topic: str) -> None:
    node.ok("/queue/publish", topic=topic, id="j", data=1)
    parent = take(node, topic)
    node.ok("/queue/children", **parent, name="s", children_topic=f"{topic} children", count=1, messages=[{"data": 2}])
    node.ok("/queue/bury", **take(node, f"{topic} children"))
    node.ok("/queue/bury", **parent)


def check_purge_and_redrive(node: NodeProcess, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with Simpul(node.url, timeout=DEADLINE_S) as sp:
        monkeypatch.setattr(queue_options, "client", lambda _: sp)
        topic, grave = sp.topic(name, dead_letter_topic=f"{name} grave"), sp.topic(f"{name} grave")
        topic.publish_many([1, 2])
        for message in topic.consume(2):
            message.bury("broken")
        wait_until(lambda: grave.status().ready == 2, "the letters to move")
        grave.publish(3, id="plain")
        ids = ["--id", grave.peek()[0].id, "--id", "plain"]
        assert CliRunner().invoke(cli, ["queue", "purge", grave.name, "--state", "dead", *ids, "--yes"]).stdout == "1\n"
        assert (grave.redrive(restart=True), [message.id for message in grave.peek()]) == (1, ["plain"])


@pytest.mark.release
def test_repairs_work_at_each_stage_of_an_upgrade(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    release, own = Release(COMMITS["0.12.0"], tmp_path), shipped()
    with running([release.install(node) for node in founders(tmp_path, server.url)]) as nodes:
        old, _, new = nodes
        new.command = NodeProcess.command
        upgrade(new, ROOT)
        wait_until(lambda: stage(new, own).status == 200, "the set to be staged")
        check_purge_and_redrive(old, "old node", monkeypatch)
        check_purge_and_redrive(new, "old scripts", monkeypatch)
        with Simpul(old.url, timeout=DEADLINE_S) as sp, pytest.raises(SimpulError, match=r"needs release 0\.13\.0"):
            sp.topic("t").search(key="k")
        assert release.run(OLD_CLIENT, new.url) == b"0 0 [] unknown\n"
        bury_family(new, "a")
        assert new.ok("/queue/rerun", topic="a", ids=["j"], step="s")["child_topics"] == ["a children"]

        complete_upgrade(nodes)
        check_purge_and_redrive(new, "new scripts", monkeypatch)
        for topic in "bc":
            bury_family(new, topic)
        assert new.ok("/queue/redrive", topic="b", restart=True)["redriven"] == 1
        assert new.ok("/queue/rerun", topic="c", ids=["j"], step="s")["jobs"][0]["reason"] is None
        wait_until(lambda: new.get("/queue/c").json["child_check"] == "none", "the end of the wind-down")
        assert new.ok("/queue/redrive", topic="c children")["skipped_jobs"][0]["reason"] == "parent_undone"
