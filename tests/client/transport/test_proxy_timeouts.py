"""A proxy that cuts long waits short gets one warning."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest
from simpul import Simpul
from simpul.common import clock, warn_once
from simpul.transport.call import Call
from simpul.transport.nodes import nodes_at
from simpul.transport.retry_policy import Exchange

from tests.harness.network.nginx import CONF
from tests.harness.network.plain_balancer import plain_balancer
from tests.harness.support import DEADLINE_S, wait_until

PAGE = b"<html>Gateway Time-out</html>"


@pytest.fixture(autouse=True)
def _no_earlier_warning(monkeypatch):
    monkeypatch.setattr(warn_once, "_subjects", {})


@pytest.mark.parametrize(
    ("path", "wait_s", "elapsed_s", "status", "body", "warnings"),
    [
        ("/lock/acquire", 300, 60, 504, PAGE, 1),
        ("/queue/consume", 60, 60, 504, PAGE, 1),
        ("/queue/find", 30, 29, 504, b'{"message":"Endpoint request timed out"}', 1),
        ("/lock/acquire", 300, 0, 504, PAGE, 0),
        ("/lock/acquire", 300, 60, 502, PAGE, 0),
        ("/lock/acquire", 300, 60, 504, b'{"code":"outcome_unknown","retry":"same-id"}', 0),
        ("/cache/put", 0, 60, 504, PAGE, 0),
    ],
)
def test_only_a_proxys_504_well_into_a_wait_warns(
    monkeypatch, caplog, *, path, wait_s, elapsed_s, status, body, warnings
):
    exchange = Exchange(nodes_at("http://127.0.0.1:1"), Call(path, b"{}", wait_s), 1000)
    for _ in range(2):
        exchange.begin()
        monkeypatch.setattr(clock, "moved_s", clock.moved_s + elapsed_s)
        assert exchange.on_response(status, None, body) is None
    assert caplog.text.count("proxy_read_timeout") == warnings


@pytest.mark.slow
def test_standbys_behind_nginx_name_its_timeout_once_and_keep_waiting(
    nodes, sp, name, *, tmp_path, monkeypatch, caplog
):
    monkeypatch.setattr("simpul.transport.proxy_timeouts.TIMEOUT_S_MIN", 0.5)
    conf = CONF.replace("305s", "1s").replace(":8001;", ":8001 fail_timeout=1s;")
    lock = name()

    def stand_by(url):
        with Simpul(url, timeout=DEADLINE_S) as standby, standby.lock(lock, ttl=60, wait=None) as held:
            return held.token

    with plain_balancer(nodes, tmp_path, conf) as url, ThreadPoolExecutor(3) as threads:
        with sp.lock(lock):
            tokens = threads.map(stand_by, [url] * 3)
            wait_until(lambda: "proxy_read_timeout" in caplog.text, "the warning")
        assert len(set(tokens)) == 3
    assert re.findall(r"A proxy at (\S+) ended a long wait with HTTP 504 after \d+ s", caplog.text) == [url]
