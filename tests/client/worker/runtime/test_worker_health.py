"""Workers with wrong, revoked or narrow keys: their probes, their log, and what the cluster shows of them."""

import os
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.request import urlopen

import pytest
from simpul import Simpul
from simpul.error import NoAnswer
from simpul.errors import KeyUnknown, ScopeMissing
from simpul.worker.reporting import health
from simpul.worker.reporting.health import Health, parse_address

from simpul_server.access.credential import Credential
from tests.client.api_keys import create_key
from tests.harness.support import START_MOST_S, NodeProcess, free_port, wait_until

PROGRAM = """
import os, time
from simpul import Simpul
from simpul.worker_program import program

program.UNAUTHENTICATED_EXIT_S = 0.5
sp = Simpul()
sp.task(sp.topic(os.environ["TOPIC"], max_deliveries=2), name="sleep")(lambda: time.sleep(600))
"""


class Worker:
    def __init__(self, folder: Path, url: str, topic: str, key: str) -> None:
        (folder / "shop.py").write_text(PROGRAM)
        self.port, self.log = free_port(), folder / "log"
        command = [sys.executable, "-P", "-m", "simpul", "worker", "shop", "--url", url, "--health", str(self.port)]
        env = {**os.environ, "TOPIC": topic, "SIMPUL_KEY": key}
        with self.log.open("w") as log:
            self.process = subprocess.Popen(command, cwd=folder, env=env, stderr=log)

    def probe(self, path: str) -> tuple[int, str] | None:
        try:
            response = urlopen(f"http://127.0.0.1:{self.port}{path}", timeout=START_MOST_S)
        except HTTPError as error:
            response = error
        except URLError:
            return None
        with response:
            return response.status, response.read().decode().strip()

    def wait_for(self, path: str, status: int, text: str) -> None:
        wait_until(lambda: self.probe(path) == (status, text), f"{status} {text} from {path}", START_MOST_S)


@contextmanager
def running(folder: Path, url: str, topic: str, key: str) -> Iterator[Worker]:
    worker = Worker(folder, url, topic, key)
    try:
        yield worker
    finally:
        worker.process.kill()
        worker.process.wait()


@pytest.mark.slow
def test_worker_that_never_authenticated_exits(urls: list[str], name: Callable[[], str], tmp_path: Path) -> None:
    with running(tmp_path, urls[0], name(), str(Credential.make())) as worker:
        assert worker.process.wait(START_MOST_S) == 1
    log = worker.log.read_text()
    assert log.count("ERROR simpul: This worker cannot authenticate") == 1
    assert "Traceback" not in log


@pytest.mark.slow
def test_busy_worker_with_revoked_key_fails_probes(
    sp: Simpul, nodes: list[NodeProcess], name: Callable[[], str], tmp_path: Path
) -> None:
    topic = name()
    key = create_key(nodes[0], f"queue:consume:{topic}", f"queue:read:{topic}", f"queue:manage:{topic}")
    job = sp.enqueue(topic, "sleep", [])
    with running(tmp_path, nodes[0].url, topic, str(key)) as worker:
        worker.wait_for("/readyz", 200, "ok")
        wait_until(lambda: nodes[0].get(f"/queue/{topic}").json["inflight"], f"the start of {job.id}")
        assert "ERROR" not in worker.log.read_text()
        nodes[0].ok("/access/revoke-key", key_id=key.key_id)
        worker.wait_for("/livez", 503, "key_unknown")
        assert worker.probe("/readyz") == (503, "key_unknown")
        assert "ERROR simpul: This worker cannot authenticate" in worker.log.read_text()


@pytest.mark.slow
def test_worker_without_consume_scope_is_live_but_not_ready(
    nodes: list[NodeProcess], name: Callable[[], str], tmp_path: Path
) -> None:
    with running(tmp_path, nodes[0].url, name(), str(create_key(nodes[0], "queue:read:"))) as worker:
        worker.wait_for("/readyz", 503, "scope_missing")
        with socket.create_connection(("127.0.0.1", worker.port)):  # an idle connection delays no probe
            assert worker.probe("/livez?verbose") == (200, "ok")
        assert worker.probe("/") == (404, "Use /livez or /readyz.")
        assert "ERROR simpul: no messages of" in worker.log.read_text()


@pytest.mark.slow
def test_unapplied_settings_are_logged_as_error_and_listed(
    nodes: list[NodeProcess], name: Callable[[], str], tmp_path: Path
) -> None:
    topic = name()
    with running(tmp_path, nodes[0].url, topic, str(create_key(nodes[0], f"queue:consume:{topic}"))) as worker:
        worker.wait_for("/readyz", 200, "ok")

        def listed() -> list[object]:
            workers = nodes[0].get(f"/workers?topic={topic}").json["workers"]
            return [setting for entry in workers for setting in entry["unapplied_settings"]]

        assert wait_until(listed, "the settings") == [{"topic": topic, "setting": "max_deliveries", "value": 2}]
    assert f"ERROR simpul: {topic} keeps the settings that it has" in worker.log.read_text()


def test_only_30_s_of_401_without_any_accepted_key_are_fatal(monkeypatch: pytest.MonkeyPatch) -> None:
    never, accepted, forbidden, embedded = Health(30), Health(30), Health(30), Health()
    accepted.on_success("other topic")
    forbidden.on_error("other topic", ScopeMissing())
    for now_s, error in ((0, NoAnswer()), (100, KeyUnknown()), (129, KeyUnknown()), (130, NoAnswer())):
        monkeypatch.setattr(health, "steady_s", lambda now_s=now_s: now_s)
        for state in (never, accepted, forbidden, embedded):
            state.on_error("topic", error)
    for state in (accepted, forbidden, embedded):
        state.on_error("topic", KeyUnknown())
    with pytest.raises(KeyUnknown):
        never.on_error("topic", KeyUnknown())


def test_health_address_is_a_port_with_an_optional_host() -> None:
    assert [*map(parse_address, ("80", "localhost:80", "[::1]:80"))] == [
        ("127.0.0.1", 80),
        ("localhost", 80),
        ("::1", 80),
    ]
    for text in ("", "0", "65536", ":80", "host", "http://host:80", "::1:80"):
        with pytest.raises(ValueError, match="is not a port"):
            parse_address(text)
