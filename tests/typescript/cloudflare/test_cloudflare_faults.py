"""The TypeScript client on the real workerd, with failing nodes, TLS, cancelled requests and failing jobs."""

import json
import signal
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from simpul_server.access.credential import Credential
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import NodeProcess, RedisServer, free_port, shared_cluster, wait_until
from tests.typescript.cloudflare.guide import EXAMPLE, LOCK_EXAMPLE, limited_site
from tests.typescript.cloudflare.workerd import CONCURRENT_REQUESTS, workerd
from tests.typescript.package import compile_strictly, install

pytestmark = [pytest.mark.slow, pytest.mark.release]

SHORT_TIMEOUT = json.dumps({"timeoutMs": 2000})


@pytest.mark.parametrize("fault", [signal.SIGKILL, signal.SIGSTOP], ids=["down", "frozen"])
def test_calls_fail_over_when_one_of_three_nodes_fails(fault: int, server: RedisServer, tmp_path: Path) -> None:
    with shared_cluster(tmp_path, server.url, 3) as nodes:
        urls = ",".join(node.url for node in nodes)
        with workerd(tmp_path / "worker", SIMPUL_URL=urls) as worker:
            failing = nodes[-1]  # a learner, so no election follows
            failing.signal(fault)
            worker.run("startWithNode", url=failing.url)
            assert Counter(worker.run_concurrently("rateLimit", key="api", limit=7)) == {True: 7, False: 13}
            assert failing.url in worker.run("origins")
            assert max(worker.run_concurrently("countUnderLock", name="counter")) == CONCURRENT_REQUESTS
            worker.run_concurrently("publish", topic="mails")
            assert nodes[0].get("/queue/mails").json["ready"] == 3 * CONCURRENT_REQUESTS


def test_long_poll_leaves_a_frozen_node_although_a_cancelled_request_was_probing_it(
    server: RedisServer, tmp_path: Path
) -> None:
    with (
        shared_cluster(tmp_path, server.url, 2) as (healthy, frozen),
        workerd(tmp_path / "worker", SIMPUL_URL=f"{healthy.url},{frozen.url}") as worker,
    ):
        worker.run("enqueue", topic="words", task="spell", args=["a"], id="job")
        worker.run("burst", topic="words")
        frozen.signal(signal.SIGSTOP)
        worker.run("startWithNode", url=frozen.url)
        worker.run("abandonProbe", topic="words", id="job")
        worker.run("takeSubrequests")
        assert worker.run("result", topic="words", id="job") == "A"
        assert "/livez" in worker.run("takeSubrequests")


@pytest.mark.parametrize("status", ["521 Web Server Is Down", "302 Found"])
def test_error_page_or_redirect_leads_to_another_node(status: str, node: NodeProcess, tmp_path: Path) -> None:
    with ScriptedServer(lambda _: response(b"<html>", "Location: /login", status=status)) as proxy:
        with workerd(tmp_path, SIMPUL_URL=f"{proxy.url},{node.url}") as worker:
            worker.run("startWithNode", url=proxy.url)
            assert worker.run("rateLimit", key=status, limit=1)
        assert len(proxy.requests) == 1


def test_outage_throws_no_answer_and_does_not_claim_that_nothing_was_sent(tmp_path: Path) -> None:
    url = f"http://127.0.0.1:{free_port()}"
    with workerd(tmp_path, SIMPUL_URL=url, CLIENT_OPTIONS=SHORT_TIMEOUT) as worker:
        error = worker.run("put", key="a")
    assert (error["code"], error["retry"]) == ("no_answer", "same-id")
    assert url in error["message"]


def test_example_of_the_guide_serves_requests_during_an_outage(tmp_path: Path) -> None:
    with limited_site(tmp_path, timeout_ms=1000, SIMPUL_URL=f"http://127.0.0.1:{free_port()}") as site:
        assert [site.visit("ada").status for _ in range(3)] == [200] * 3
        assert "let all calls pass" in site.worker.log.read_text()


def test_example_of_the_guide_fails_with_a_wrong_api_key(node: NodeProcess, tmp_path: Path) -> None:
    with limited_site(tmp_path, SIMPUL_URL=node.url, SIMPUL_KEY=str(Credential.make())) as site:
        assert site.visit("ada").status == 500


def test_examples_of_the_guide_compile(tmp_path: Path) -> None:
    install(tmp_path)
    (tmp_path / "worker.ts").write_text(EXAMPLE)
    (tmp_path / "report.ts").write_text(LOCK_EXAMPLE)
    compile_strictly(tmp_path, "worker.ts", "report.ts")


def test_api_key_is_sent(node: NodeProcess, tmp_path: Path) -> None:
    key = Credential.make()
    node.ok("/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=["cache:read:"])
    with workerd(tmp_path, SIMPUL_URL=node.url, SIMPUL_KEY=str(key)) as worker:
        assert worker.run("put", key="a")["code"] == "scope_missing"


def test_large_value_arrives_whole_over_tls_and_a_ca_file_is_not_read(tls_env: dict[str, str], tmp_path: Path) -> None:
    authority = Path(tls_env["SSL_CERT_FILE"])
    variables = {"SIMPUL_URL": tls_env["SIMPUL_URL"], "CLIENT_OPTIONS": json.dumps({"ca": "missing.pem"})}
    with workerd(tmp_path, authority=authority, **variables) as worker:
        assert worker.run("put", key="large", length=400_000) > 0
        assert worker.run("length", key="large") == 400_000


def test_ca_does_not_make_a_private_authority_trusted(tls_env: dict[str, str], tmp_path: Path) -> None:
    options = json.dumps({"timeoutMs": 2000, "ca": Path(tls_env["SSL_CERT_FILE"]).read_text()})
    with workerd(tmp_path, SIMPUL_URL=tls_env["SIMPUL_URL"], CLIENT_OPTIONS=options) as worker:
        error = worker.run("put", key="a")
    assert error["code"] == "no_answer"
    assert "publicly trusted certificate" in error["message"]


def test_client_neither_discovers_nodes_nor_watches_declarations(node: NodeProcess, tmp_path: Path) -> None:
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker:
        worker.run("declare", topic="declared", thenWaitMs=5500)  # on Node, both begin within 5 s
        assert {"/nodes", "/cluster/emptied"}.isdisjoint(worker.run("takeSubrequests"))


def test_lock_is_renewed_while_its_request_runs(node: NodeProcess, tmp_path: Path) -> None:
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker:
        is_lost = worker.run("holdUntilRenewed", name="renewed", ttlMs=5000)
    assert not is_lost


def test_close_ends_although_the_runtime_has_cancelled_calls(node: NodeProcess, tmp_path: Path) -> None:
    node.ok("/queue/publish", topic="cancelled", id="never-run", data=1)
    with workerd(tmp_path, SIMPUL_URL=node.url, CLIENT_OPTIONS=SHORT_TIMEOUT) as worker:
        for is_sent in (False, True):
            worker.run("abandonCalls", name="cancelled", isSent=is_sent)
        assert worker.run("countInFlight") > 0
        worker.run("close")
        assert worker.run("countInFlight") == 0


def test_cancelled_calls_are_forgotten_after_their_timeout(tmp_path: Path, node: NodeProcess) -> None:
    with workerd(tmp_path, SIMPUL_URL=node.url, CLIENT_OPTIONS=SHORT_TIMEOUT) as worker:
        worker.run("abandonRateLimit", key="forgotten")
        assert worker.run("countInFlight") == 1
        wait_until(lambda: worker.run("countInFlight") == 0, "the call to be forgotten")


def test_close_ends_the_wait_of_another_request(node: NodeProcess, tmp_path: Path) -> None:
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker, ThreadPoolExecutor() as threads:
        worker.run("enqueue", topic="unattended", task="spell", args=[], id="job")
        waiting = threads.submit(worker.run, "result", topic="unattended", id="job")
        wait_until(lambda: "/queue/find" in worker.run("takeSubrequests"), "the wait")
        worker.run("close")
        assert waiting.result()["code"] == "client_closed"


@pytest.mark.parametrize("has_failing_log", [False, True])
def test_burst_worker_retries_a_failed_step_and_resumes_after_a_sleep(
    has_failing_log: bool, node: NodeProcess, tmp_path: Path
) -> None:
    topic = f"retries-{has_failing_log}"
    node.ok("/queue/settings", topic=topic, backoff_ms=1)
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker:
        worker.run("enqueue", topic=topic, task="retry", args=[], id="job")

        def has_finished() -> bool:
            worker.run("burst", topic=topic, hasFailingLog=has_failing_log)
            return node.ok("/queue/find", topic=topic, id="job")["state"] == "done"

        wait_until(has_finished, "the job")
        assert worker.run("result", topic=topic, id="job") == 2


@pytest.mark.parametrize(("task", "attempts"), [("throwInStep", 2), ("rejectInStep", 1), ("forgetStep", 2)])
def test_job_fails_with_the_error_of_its_step(task: str, attempts: int, node: NodeProcess, tmp_path: Path) -> None:
    node.ok("/queue/settings", topic=task, max_deliveries=2, backoff_ms=1)
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker:
        worker.run("enqueue", topic=task, task=task, args=[], id="job")

        def has_ended() -> bool:
            worker.run("burst", topic=task)
            return node.ok("/queue/find", topic=task, id="job")["state"] in ("done", "dead")

        wait_until(has_ended, "the job")
        error = worker.run("result", topic=task, id="job")
    assert error, "the job has succeeded"
    assert f"after {attempts} attempt(s)" in error["message"]
    assert "the card is declined" in error["message"]


def test_unawaited_step_fails_its_job_after_an_unhandled_rejection_in_another_request(
    node: NodeProcess, tmp_path: Path
) -> None:
    node.ok("/queue/settings", topic="forgotten", max_deliveries=1)
    with workerd(tmp_path, SIMPUL_URL=node.url) as worker:
        for job in ("before", "after"):
            worker.run("enqueue", topic="forgotten", task="forgetStep", args=[], id=job)
            worker.run("burst", topic="forgotten")
            assert node.ok("/queue/find", topic="forgotten", id=job)["state"] == "dead", job
            worker.run("rejectUnhandled")
