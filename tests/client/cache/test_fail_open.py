"""`fail_open` in both Python clients. tests/docs/test_rate_limit_outage.py has real outages of nodes and Redis."""

import asyncio
import json
import threading

import pytest
from simpul import AsyncSimpul, RateLimit, Simpul, SimpulError
from simpul.cache import fail_open

from simpul_server.api.quotas.request_pace import WAIT_S_MAX
from tests.client.either_client import done
from tests.harness.network.nginx import running_nginx
from tests.harness.network.scripted_server import ScriptedServer, response
from tests.harness.support import DEADLINE_S, call, free_port, wait_until

LIMIT = {"limit": 5, "per": 3600, "fail_open": True}
each_client = pytest.mark.parametrize("kind", [Simpul, AsyncSimpul])


@pytest.fixture
def lasting_outage(monkeypatch):
    monkeypatch.setattr(fail_open, "_CONFIRMED_S", DEADLINE_S)


def refusal(code, status, retry):
    body = json.dumps({"code": code, "status": int(status[:3]), "retry": retry, "detail": "Refused."}).encode()
    return response(body, "Retry-After: 2", status=status)


@each_client
@pytest.mark.usefixtures("lasting_outage")
async def test_calls_pass_without_a_request_once_an_outage_has_begun(kind, caplog):
    with ScriptedServer(lambda _: response(b"<html>", status="404 Not Found")) as proxy:
        client = kind(proxy.url)
        first = await done(client.rate_limit("ada", **LIMIT))
        later = await done(client.rate_limits("ada", [RateLimit(9, per=60, cost=4)], fail_open=True))
        assert (first.allowed, first.remaining, first.uncounted) == (True, 4, True)
        assert (later.allowed, later.remaining, later.uncounted) == (True, [5], True)
        assert await done(client.correct_rate_limit(later.receipt, cost=9)) == 0
        with pytest.raises(ValueError, match="not a valid rate limit"):
            await done(client.rate_limit("ada", **LIMIT, cost=6))
        with pytest.raises(SimpulError):
            await done(client.rate_limit("login", limit=5, per=60))
        await done(client.close())
    counting = [json.loads(request.body)["key"] for request in proxy.requests if b"request_id" in request.body]
    assert counting == ["ada", "login"]
    assert caplog.text.count("let all calls pass") == 1


@each_client
@pytest.mark.parametrize(
    "denial", [refusal("quota_exceeded", "429 Too Many", "later"), response(b"<html>", status="403 Forbidden")]
)
async def test_quota_and_denial_raise(kind, denial, monkeypatch):
    monkeypatch.setattr(fail_open, "TIMEOUT_S", DEADLINE_S)
    with ScriptedServer(lambda _: denial) as node:
        client = kind(node.url)
        for _ in range(2):
            with pytest.raises(SimpulError):
                await done(client.rate_limit("ada", **LIMIT))
        await done(client.close())
    assert len(node.requests) == 2


@each_client
async def test_lack_of_memory_for_one_key_lifts_no_other_limit(kind):
    with ScriptedServer(lambda _: refusal("store_nearly_full", "503 Full", "later")) as node:
        client = kind(node.url)
        for key in ("ada", "bob"):
            assert (await done(client.rate_limit(key, **LIMIT))).uncounted
        await done(client.close())
    assert [json.loads(request.body)["key"] for request in node.requests] == ["ada", "bob"]


async def test_working_cluster_counts_calls(client, name, monkeypatch):
    monkeypatch.setattr(fail_open, "TIMEOUT_S", DEADLINE_S)
    key = name()
    verdicts = [await done(client.rate_limit(key, **LIMIT, cost=3)) for _ in range(2)]
    assert [(verdict.allowed, verdict.uncounted) for verdict in verdicts] == [(True, False), (False, False)]


@pytest.mark.slow
@each_client
@pytest.mark.usefixtures("lasting_outage")
@pytest.mark.parametrize("fault", ["proxy_pass http://127.0.0.1:{closed}", "return 429", "return 404"])
async def test_probe_ends_the_outage_of_a_real_proxy_without_a_call(kind, fault, urls, name, tmp_path):
    port, broken = free_port(), tmp_path / "broken"
    url = f"http://127.0.0.1:{port}"
    conf = f"""server {{
        listen 127.0.0.1:{port};
        location / {{ if (-f {broken}) {{ {fault.format(closed=free_port())}; }} proxy_pass {urls[0]}; }}
    }}"""
    with running_nginx(tmp_path, conf, lambda: call(f"{url}/livez").status == 200):
        client = kind(url)
        broken.touch()
        assert (await done(client.rate_limit(name(), **LIMIT))).uncounted
        broken.unlink()
        await asyncio.to_thread(wait_until, lambda: client._fail_open._passes_until == 0, "the end of the outage")
        await done(client.close())


@pytest.mark.slow
@pytest.mark.usefixtures("lasting_outage")
def test_close_ends_the_probe():
    with Simpul(f"http://127.0.0.1:{free_port()}") as client:
        assert client.rate_limit("ada", **LIMIT).uncounted
    wait_until(lambda: all(thread.name != "simpul-fail-open" for thread in threading.enumerate()), "the probe's end")


def test_timeout_outlasts_the_wait_of_a_request_for_its_quota():
    assert fail_open.TIMEOUT_S > WAIT_S_MAX
