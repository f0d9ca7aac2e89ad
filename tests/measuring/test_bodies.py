"""The benchmark sends the requests that a program sends through the Python client."""

import json
import math
from collections.abc import Mapping
from pathlib import Path

import pytest
from simpul import Simpul
from simpul.transport import handovers
from simpul.transport.call import Call
from simpul.transport.wire import Endpoint

from loadtest import bodies
from loadtest.bodies import DATA, Body
from tests.harness.support import RedisServer, founders, running

Shape = tuple[str, list[str], str | None]
"""The path of a request, the names of its fields, and the lifetime that it asks for its request id."""


def shape_in_bench(path: str, body: Body) -> Shape:
    return path, sorted(body), str(bodies.ID_TTL_MS) if bodies.has_id_ttl(path, body) else None


def test_bench_requests_have_the_fields_and_the_id_lifetime_of_the_client(
    server: RedisServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent: list[Shape] = []
    encode = Endpoint.encode

    def record(endpoint: Endpoint, call: Call, headers: Mapping[str, str]) -> bytes:
        shape = call.path, sorted(json.loads(call.body or b"{}")), headers.get(bodies.ID_TTL_HEADER)
        if call.body and shape not in sent:  # a slow node causes retries
            sent.append(shape)
        return encode(endpoint, call, headers)

    monkeypatch.setattr(Endpoint, "encode", record)
    with running(founders(tmp_path / "nodes", server.url, 1)) as (node,), Simpul(node.url) as sp:
        with sp.lock("report") as held:
            held._renew()
        topic = sp.topic("mails")
        topic.publish(DATA)
        topic.publish_many([DATA, DATA])
        topic.consume()[0].ack()
        topic.ack_many(topic.consume(2))
        monkeypatch.setattr(handovers, "latest_at", -math.inf)  # the readers of the benchmark get no lock or delivery
        sp.put("user", DATA)
        sp.get("user")
        sp.get("user", strong=True)

    grant, delivery = {"resource": "report", "owner": "alice", "token": 1}, {"receipt": "1"}
    assert sent == [
        shape_in_bench("/lock/acquire", bodies.acquire("report")),
        shape_in_bench("/lock/renew", bodies.renew(grant)),
        shape_in_bench("/lock/release", bodies.release(grant)),
        shape_in_bench("/queue/publish", bodies.publish("mails")),
        shape_in_bench("/queue/publish", bodies.publish_batch("mails", 2)),
        shape_in_bench("/queue/consume", bodies.consume("mails")),
        shape_in_bench("/queue/ack", bodies.ack("mails", delivery)),
        shape_in_bench("/queue/ack", bodies.ack_batch("mails", [delivery])),
        shape_in_bench("/cache/put", bodies.put("user")),
        shape_in_bench("/cache/get", bodies.get("user")),
        shape_in_bench("/cache/get", bodies.get("user", strong=True)),
    ]
