"""Clients that declare `saga_wait`, or try to borrow a place, work with a node of release 0.8.0."""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul, TopicFull

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, NodeProcess, redis_server, running
from tests.typescript.package import install, run

pytestmark = pytest.mark.release


@pytest.fixture(scope="module")
def old_url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("old")
    with redis_server(folder / "redis") as redis:
        node = Release(COMMITS["0.8.0"], folder).install(NodeProcess(folder / "node", redis.url))
        with running([node]):
            yield node.url


def test_python_warns_of_saga_wait_and_gets_topic_full(old_url: str, caplog: pytest.LogCaptureFixture) -> None:
    with Simpul(old_url, timeout=DEADLINE_S) as sp:
        trips = sp.topic("trips", saga_wait="never", max_length=1)

        @sp.task("trips", keep=600)
        def child() -> str:
            with pytest.raises(TopicFull) as refusal:
                trips.publish(0)
            return refusal.value.code

        job = child.options(headers={"parent-id": "trip"}).enqueue()
        trips.configure(saga_wait="always")
        with sp.running_workers():
            assert job.result(DEADLINE_S) == "topic_full"
    assert caplog.text.count("saga_wait of trips was not set") == 2


def test_typescript_warns_of_saga_wait_and_gets_topic_full(old_url: str, tmp_path: Path) -> None:
    install(tmp_path)
    (tmp_path / "old-node.js").write_text("""
        import { Simpul } from "simpul";
        const sp = new Simpul({ timeoutMs: 60_000, log: { warn: console.log, error: console.log } });
        const tasks = sp.tasks("tours", { keepMs: 600_000 });
        await tasks.topic.configure({ saga_wait: "never", max_length: 1 });
        const settings = await tasks.topic.configure({ saga_wait: "always" });
        const job = await tasks.enqueue("child", [], { headers: { "parent-id": "tour" } });
        tasks.worker({ child: () => tasks.topic.publish(0).catch(({ code }) => code) });
        console.log(settings.max_length, await job.result());
        await sp.close();
    """)
    printed = run("node", "old-node.js", cwd=tmp_path, env={"PATH": os.environ["PATH"], "SIMPUL_URL": old_url})
    assert printed.count("saga_wait of tours was not set") == 2
    assert "1 topic_full" in printed.splitlines()


def test_command_fails_if_saga_wait_was_not_set(old_url: str) -> None:
    command = [sys.executable, "-m", "simpul", "queue", "settings", "cruises", "saga_wait=never", "--url", old_url]
    ended = subprocess.run(command, capture_output=True, text=True, check=False)
    assert ended.returncode == 1
    assert "upgrade all nodes to 0.9.0" in ended.stderr
