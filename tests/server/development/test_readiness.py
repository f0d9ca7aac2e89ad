"""How long `simpul up` waits for its nodes, on virtual time."""

import asyncio
import logging

import pytest

from simpul_server.development import readiness
from simpul_server.migrations.layout_2.writes import MIGRATION_NOTICE
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

READY = 200, {"ready": True, "locks": {"ok": True}}
SILENT = 0, {"detail": "it does not respond (Connection refused)"}
LEADERLESS = 503, {"code": "store_unblessed", "detail": "there is no leader to accept it"}
FOREIGN = 503, {"code": "cluster_foreign", "cluster_id": "other", "detail": "it has the data of another cluster"}


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture
def start(monkeypatch):
    """Starts nodes that give their response for `for_s` seconds and are ready afterwards. Returns the time waited."""

    async def wait(responses, *, for_s, latency_s=0.0):
        now = asyncio.get_running_loop().time
        began = now()

        async def respond(url, _):
            await asyncio.sleep(latency_s)
            return responses[url] if now() < began + for_s else READY

        monkeypatch.setattr(readiness, "_request", respond)
        await readiness.wait_until_ready(list(responses), owns_redis=False)
        return now() - began

    return wait


@pytest.mark.parametrize(
    ("responses", "latency_s"),
    [
        pytest.param({"n1": SILENT}, 0, id="not listening yet"),
        pytest.param({"n1": LEADERLESS, "n2": SILENT}, 0, id="waiting for a node that is not listening yet"),
        pytest.param({"n1": LEADERLESS, "n2": LEADERLESS}, 0.5, id="electing on a busy machine"),
        pytest.param({"n1": (503, {"code": "store_loading", "detail": "loading"})}, 0, id="Redis is loading"),
        pytest.param({"n1": (503, {"code": "store_unavailable", "detail": MIGRATION_NOTICE})}, 0, id="migrating"),
    ],
)
async def test_up_keeps_waiting_for_nodes_that_are_still_starting(start, responses, latency_s):
    assert await start(responses, for_s=100, latency_s=latency_s) >= 100


async def test_up_is_not_ready_until_locks_can_be_granted(start):
    locks = {"ok": False, "code": "no_delegation", "detail": "no contact with a leader"}
    assert await start({"n1": (200, {"ready": True, "locks": locks})}, for_s=10) >= 10


async def test_up_logs_which_nodes_it_is_waiting_for_and_why(start, caplog):
    with caplog.at_level(logging.INFO, "simpul.up"):
        await start({"n1": READY, "n2": LEADERLESS}, for_s=11)
    assert caplog.messages == ["waiting for n2: there is no leader to accept it"] * 2


@pytest.mark.parametrize("response", [FOREIGN, LEADERLESS], ids=["cluster_foreign", "no leader on an idle machine"])
async def test_up_ends_with_the_reason_when_running_nodes_stay_unready(start, response):
    with pytest.raises(readiness.NotReady, match=f"all are stopped:\n    n2: {response[1]['detail']}$"):
        await start({"n1": READY, "n2": response}, for_s=31)
