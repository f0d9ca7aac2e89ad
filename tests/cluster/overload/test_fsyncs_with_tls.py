"""Concurrent calls share an fsync with TLS too, although Redis reads only one TLS record between two fsyncs."""

import asyncio
import sys
from contextlib import closing
from pathlib import Path

import hiredis
import pytest

from simpul_server.settings import redis_url
from simpul_server.store.connection.dial import dial
from simpul_server.store.connection.multiplexer import Multiplexer
from simpul_server.tls import private_authority
from tests.harness.redis.simulated_disk import DiskServer, cut_power
from tests.harness.support import DEADLINE_S, OWN_FLAVOUR, free_port

CALLS = 30


async def fsyncs_for_calls_during_a_stall(server: DiskServer, url: str) -> int:
    parsed = redis_url.parse(url)
    with closing(await dial(parsed.server(parsed.seeds[0]), client_name="test", timeout_s=DEADLINE_S)) as line:
        multiplexer = Multiplexer(address="redis", in_flight_max=1000, timeout_s=DEADLINE_S, on_lost=lambda _: None)
        multiplexer.attach(line.detach())
        multiplexer.expect_fsyncs(timeout_s=DEADLINE_S, held_s_max=DEADLINE_S)
        loop = asyncio.get_running_loop()
        sent_at_s = loop.time()
        await multiplexer.send(hiredis.pack_command(("PING",)))
        round_trip_s = loop.time() - sent_at_s
        before = server.disk.fsyncs
        server.disk.stall()
        replies = []
        for _ in range(CALLS):
            replies.append(multiplexer.send(hiredis.pack_command(("INCR", "count"))))
            await asyncio.sleep(round_trip_s)  # the length of the stall
        server.disk.resume()
        assert await asyncio.gather(*replies) == list(range(1, CALLS + 1))
        multiplexer.close("the test is over")
    return server.disk.fsyncs - before


@pytest.mark.skipif(sys.platform != "linux", reason="the simulated disk needs Linux")
def test_calls_that_arrive_one_by_one_share_an_fsync_with_tls(tmp_path: Path) -> None:
    private_authority.make_for(["127.0.0.1"], tmp_path, *private_authority.authority_in(tmp_path), "redis")
    port = free_port()
    settings = {
        "appendonly": "yes",
        "appendfsync": "always",
        "tls-port": port,
        "tls-auth-clients": "no",
        "tls-cert-file": tmp_path / "redis.pem",
        "tls-key-file": tmp_path / "redis-key.pem",
    }
    options = [word for name, value in settings.items() for word in (f"--{name}", str(value))]
    server = DiskServer(tmp_path / "redis", OWN_FLAVOUR, *options)
    server.start()
    try:
        url = f"rediss://127.0.0.1:{port}?ssl_ca_certs={tmp_path}/ca.pem"
        assert asyncio.run(fsyncs_for_calls_during_a_stall(server, url)) < CALLS / 4
    finally:
        cut_power(server)
