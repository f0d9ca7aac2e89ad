"""`key_hold` is refused until the scripts of layout 10 are active, and then applies to the jobs of 0.11.0, too."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from simpul import Simpul

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, stage
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, NodeProcess, RedisServer, running, wait_until
from tests.typescript.package import install, run
from tests.upgrade.stored_data import StoredData

pytestmark = pytest.mark.slow

RELEASE = COMMITS["0.11.0"]
_USE_OLD_CLIENT = """
import io, sys, simpul
assert RELEASE_TREE in simpul.__file__
client, file = simpul.Simpul(sys.argv[1]), io.BytesIO()
client.topic("documents").configure(max_deliveries=7)
client.topic("documents").export_to(file)
file.seek(0)
client.topic("documents copy").import_from(file)
"""
_CONFIGURE_IN_TYPESCRIPT = """
import { Simpul } from "simpul";
const sp = new Simpul({ timeoutMs: 3_600_000, log: { warn: console.log, error: console.log } });
const settings = await sp.topic("scans").configure({ key_hold: "while_running", key_concurrency: 2 });
console.log(settings.key_concurrency);
await sp.close();
"""


def set_with_command(node: NodeProcess) -> subprocess.CompletedProcess[str]:
    arguments = ["queue", "settings", "documents", "key-hold=While-Running", "--url", node.url]
    command = [sys.executable, "-m", "simpul", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False, timeout=DEADLINE_S)


def assert_clients_skip_key_hold(node: NodeProcess, folder: Path, caplog: pytest.LogCaptureFixture) -> None:
    """With their long timeouts, clients that retried the refusal would hang."""
    with Simpul(node.url, timeout=3600) as sp:
        documents = sp.topic("documents", key_hold="while_running", key_concurrency=2)
        documents.publish_many(list(range(6)), key="acme")
        assert documents.status().settings["key_concurrency"] == 2
    assert caplog.text.count("key_hold of documents was not set") == 1

    install(folder)
    (folder / "configure.js").write_text(_CONFIGURE_IN_TYPESCRIPT)
    printed = run("node", "configure.js", cwd=folder, env={"PATH": os.environ["PATH"], "SIMPUL_URL": node.url})
    assert "key_hold of scans was not set" in printed
    assert "2" in printed.splitlines()

    ended = set_with_command(node)
    assert ended.returncode == 1
    assert "upgrade all nodes to 0.12.0" in ended.stderr


@pytest.mark.release
def test_clients_warn_of_key_hold_on_an_old_node_and_apply_their_other_settings(
    tmp_path: Path, server: RedisServer, caplog: pytest.LogCaptureFixture
) -> None:
    node = Release(RELEASE, tmp_path).install(NodeProcess(tmp_path / "node", server.url))
    with running([node]):
        assert_clients_skip_key_hold(node, tmp_path, caplog)


def test_key_hold_needs_the_activation_and_then_frees_the_slots_of_old_jobs(
    tmp_path: Path, server: RedisServer, caplog: pytest.LogCaptureFixture
) -> None:
    stored = StoredData(RELEASE, tmp_path / "stored")
    stored.into_redis(lambda _: server.kept_client())
    node = stored.node("log", server.url)
    stored.keep_redis_running(server.kept_client())

    def counts(topic: str = "documents") -> list[int]:
        state = node.get(f"/queue/{topic}").json
        return [state["delayed"], state["ready"], state["waiting"]]

    with running([node]):
        assert node.post("/queue/settings", {"key_hold": "while_running"}).json["code"] == "script_absent"
        assert_clients_skip_key_hold(node, tmp_path, caplog)
        for job in node.ok("/queue/consume", topic="documents", max=10)["messages"]:
            node.ok("/queue/suspend", topic="documents", receipt=job["receipt"], name="approval", kind="wait")

        assert stage(node, shipped()).status == 200
        wait_until(lambda: activate(node, shipped()).status == 200, "the scripts to be loaded")
        wait_until(lambda: node.get("/scripts").json["version"] == shipped().version, "the scripts to be active")
        assert node.post("/scripts/rollback", {}).status == 409
        assert counts() == [2, 0, 4]

        assert "while_running" in set_with_command(node).stdout
        wait_until(lambda: counts() == [2, 2, 2], "the suspended jobs to free their slots")
        Release(RELEASE, tmp_path).run(_USE_OLD_CLIENT, node.url)
        assert counts("documents%20copy") == [2, 2, 2]
