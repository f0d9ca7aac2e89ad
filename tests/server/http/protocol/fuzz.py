"""`make fuzz`: the same requests over two connections to one node, until a difference is found.

One connection is a client's: all requests leave together, cut anywhere, with offers of other protocols, in chunks, with
headers behind them. The other one speaks to uvicorn's own protocol and Starlette's router: each request by itself,
whole and plain. Answers must be the same, and so must be what the node has afterwards. Each side has names of its own,
which differ in one letter.
"""

import argparse
import json
import re
import tempfile
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

from simpul_server.access.credential import Credential
from simpul_server.api.scope import VERBS, Scope
from tests.harness.clients.wire import HOST, Reply, Wire, connected
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import redis_server
from tests.server.http.protocol.framing_cases import REFUSED

OURS, PLAIN = "a", "b"
_SIDE = re.compile(r"\b[ab](?=\d+-)")
_RECEIPT = re.compile(r"\d+\.\d+\.\d{10,}\.")
_CHANGING = {
    "waited_ms",
    "source",
    "ts",
    "partition",
    "oldest_age_ms",
    "ready_age_ms",
    "held_ms",
    "waits_ms",
    "longest_delivery_ms",
}
"""Fields that differ between two runs of the same requests."""
_LARGE = 999
"""Greater numbers are versions, tokens and times."""
SEEDS = 100
"""Between two lines of `make fuzz`."""


class Request(NamedTuple):
    """`method`, `path` and `body` may hold @ for the letter of a side."""

    method: str
    path: str
    body: bytes = b""
    headers: tuple[bytes, ...] = ()
    version: bytes = b"1.1"

    def plain(self, side: str) -> bytes:
        return self._head(side, (*self.headers, b"Content-Length: %d" % len(self.body))) + self._named(side, self.body)

    def varied(self, side: str, random: Random) -> bytes:
        """The same request, as another client may send it."""
        headers, body = list(self.headers), self._named(side, self.body)
        if self.version == b"1.1" and random.random() < 0.4:
            headers.append(random.choice([b"Transfer-Encoding: chunked", b"transfer-encoding:Chunked "]))
            body = b"".join(_chunks(body, random))
        else:
            headers.append(b"Content-Length:%b%d" % (random.choice([b"", b" ", b" \t"]), len(body)))
        if random.random() < 0.2:
            headers += random.choice(OFFERS)
        if random.random() < 0.2:
            headers.append(b"Expect: 100-continue")
        headers += [b"X-%d: %b" % (number, b"y" * random.randrange(40)) for number in range(random.randrange(5))]
        random.shuffle(headers)
        return random.choice([b"", b"", b"\r\n", b"\r\n\r\n"]) + self._head(side, tuple(headers)) + body

    def _head(self, side: str, headers: tuple[bytes, ...]) -> bytes:
        first = f"{self.method} {self.path.replace('@', side)} HTTP/".encode() + self.version
        return first + b"\r\n" + HOST + b"".join(self._named(side, line) + b"\r\n" for line in headers) + b"\r\n"

    @staticmethod
    def _named(side: str, text: bytes) -> bytes:
        return text.replace(b"@", side.encode())


OFFERS = [
    [b"Connection: Upgrade, HTTP2-Settings", b"Upgrade: h2c", b"HTTP2-Settings: AAMAAABkAAQAAP__"],
    [b"connection: keep-alive, upgrade", b"upgrade: websocket"],
    [b"Upgrade: h2c"],
]
NOISE = [b"", b"\r\n", b"\n", b"\0", b" ", b":", b"%"]


def _chunks(body: bytes, random: Random) -> Iterator[bytes]:
    while body:
        size = random.randint(1, len(body))
        piece, body = body[:size], body[size:]
        yield b"%x%b\r\n%b\r\n" % (size, random.choice([b"", b"", b";a", b";a=b"]), piece)
    yield b"0\r\n%b\r\n" % random.choice([b"", b"", b"Idempotency-Key: late\r\n", b"X: y\r\nHost: late\r\n"])


def requests(number: int, random: Random) -> list[Request]:
    """A connection's life. The last request may end it."""
    names = [f"@{number}-{place}" for place in range(2)]
    made = [_request(random.choice(names), random) for _ in range(random.randint(1, 6))]
    if random.random() < 0.3:
        last = made.pop()
        version = random.choice([b"1.0", b"1.1"])
        made.append(last._replace(headers=(*last.headers, b"Connection: close"), version=version))
    return made


def _request(name: str, random: Random) -> Request:
    small = random.randrange(9)
    once = random.choice([(), (), (f"Idempotency-Key: {name}".encode(),)])
    operations: list[tuple[str, Any]] = [
        ("/cache/put", {"key": name, "value": [small] * random.choice([1, 1, 1_000])}),
        ("/cache/get", {"key": name, "consistency": "strong"}),
        ("/cache/invalidate", {"key": name}),
        ("/lock/acquire", {"resource": name, "owner": f"o{small % 2}", "timeout": 0}),
        ("/lock/release", {"resource": name, "owner": f"o{small % 2}"}),
        ("/queue/publish", {"topic": name, "id": f"m{small}", "data": small}),
        ("/queue/consume", {"topic": name}),
        ("/queue/ack", {"topic": name, "id": f"m{small}"}),
        ("/cache/put", {"key": name, "valeu": 1}),
        ("/cache/put", {"key": name, "value": 1, "ttl_ms": -small}),
        ("/no/such/path", {"key": name}),
        ("/health", {}),
    ]
    kind = random.random()
    if kind < 0.75:
        path, document = random.choice(operations)
        body = json.dumps(document).encode()
        return Request("POST", path + random.choice(["", "", "?x=1", "/", "//"]), body, once if "put" in path else ())
    if kind < 0.8:
        return Request("POST", "/cache/put", random.choice([b"", b"{", b"[]", b"\xff", b'{"key":"@"}x', b"\r\n\r\n"]))
    pages = [f"/cache/{name}", f"/lock/{name}", f"/queue/{name}", "/health", "/atomic", "/nothing", "/lock/%61"]
    pages += [f"/lock/{name}%2Fx", f"/lock/{name}/", "/lock/", "/lock", "/lock/acquire", "/health/", "/metrics/"]
    return Request(random.choice(["GET", "GET", "GET", "PUT", "DELETE"]), random.choice(pages))


@contextmanager
def slow_tenant(node: LoopNode) -> Iterator[bytes]:
    """The header of a client whose requests are nearly all delayed by its quota."""
    made = Credential.make()
    tenant = {"tenant": "slow", "prefix": OURS, "requests_per_s": 15}
    allow = [str(Scope(verb, OURS)) for verb in VERBS if not verb.startswith("cluster:")]
    key = {"name": "fuzz", "tenant": "slow", "digest": made.digest.hex(), "allow": allow}
    assert node.post("/access/set-tenant", tenant).status == 200
    assert node.post("/access/create-key", key).status == 200
    try:
        yield f"Authorization: Bearer {made}".encode()
    finally:
        assert node.post("/access/revoke-key", {"key_id": made.key_id}).status == 200
        assert node.post("/access/remove-tenant", {"tenant": "slow"}).status == 200


def compare(node: LoopNode, seed: int, own: tuple[bytes, ...] = ()) -> None:
    """`own`: headers of our side alone. Raises AssertionError."""
    random = Random(seed)
    asked = requests(seed, random)
    sent = [request._replace(headers=(*request.headers, *own)) for request in asked]
    data = b"".join(request.varied(OURS, random) for request in sent)
    is_cut_off = random.random() < 0.2 and asked[-1].version == b"1.1" and b"Connection: close" not in asked[-1].headers
    if is_cut_off:
        data += random.choice(list(REFUSED.values()))
    with connected(node.port) as wire:
        _send_in_pieces(node, wire, data, random)
        ours = [_seen(_answer(wire)) for _ in asked]
        if is_cut_off:
            refusal = wire.answer()
            assert refusal.status in (400, 405), refusal
            assert wire.is_closed()
    plain = []
    with connected(node.plain_port) as wire:
        for request in asked:
            wire.send(request.plain(PLAIN))
            plain.append(_seen(_answer(wire)))
    assert ours == plain, _difference(asked, ours, plain)
    assert _state(node, OURS, seed) == _state(node, PLAIN, seed), asked


def _send_in_pieces(node: LoopNode, wire: Wire, data: bytes, random: Random) -> None:
    """The node reads each piece by itself."""
    heads = [found.end() for found in re.finditer(b"\r\n\r\n", data)] or [0]
    # Half of the pieces end soon behind a head: there the next one begins.
    places = [
        random.choice([random.randrange(len(data)), random.choice(heads) + random.randrange(60)]) for _ in range(20)
    ]
    cuts = sorted(min(place, len(data)) for place in places[: random.choice([0, 1, 2, 5, 20])])
    for begin, end in zip([0, *cuts], [*cuts, len(data)], strict=True):
        if not wire.send_all(data[begin:end]):
            return
        for _ in range(2):
            node.in_loop(lambda: None)


def _answer(wire: Wire) -> Reply:
    reply = wire.answer()
    return reply if reply.status >= 200 else _answer(wire)


def _seen(reply: Reply) -> tuple[int, dict[str, str], Any]:
    kept = {name: value for name, value in reply.headers.items() if name not in ("date", "content-length", "etag")}
    return reply.status, kept, _normal(reply.document)


def _normal(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _normal(one) for name, one in value.items() if name not in _CHANGING}
    if isinstance(value, list):
        return [_normal(one) for one in value]
    if isinstance(value, str):
        return _RECEIPT.sub("", _SIDE.sub("", value))
    return "large" if isinstance(value, int | float) and value > _LARGE else value


def _state(node: LoopNode, side: str, number: int) -> list[Any]:
    names = [f"{side}{number}-{place}" for place in range(2)]
    entries = node.post("/cache/mget", {"keys": names, "consistency": "strong"}).json
    return [
        _normal(one)
        for one in (entries, *(node.get(f"/{kind}/{name}").json for kind in ("lock", "queue") for name in names))
    ]


def _difference(asked: list[Request], ours: list[Any], plain: list[Any]) -> str:
    found = next(place for place, (one, other) in enumerate(zip(ours, plain, strict=True)) if one != other)
    return f"request {found} of {asked}: {ours[found]} is not {plain[found]}"


def scramble(node: LoopNode, seed: int) -> None:
    """Bytes that are nearly requests: the node refuses them, and has no defect. Raises AssertionError."""
    random = Random(seed)
    data = bytearray(b"".join(request.varied(OURS, random) for request in requests(seed, random)))
    for _ in range(random.randint(1, 5)):
        begin = random.randrange(len(data))
        end = min(len(data), begin + random.choice([0, 1, 1, 5, 50]))
        data[begin:end] = random.choice(
            [b"", b"\r\n", b"\n", b"\0", b" ", b":", b"%", random.randbytes(3), data[begin:end] * 2]
        )
    with connected(node.port) as wire:
        _send_in_pieces(node, wire, bytes(data), random)
        wire.leave()
        answers = wire.rest()
    assert not re.search(rb"HTTP/1\.1 5\d\d", answers), answers
    assert node.get("/health").status == 200


def check(node: LoopNode, seeds: Iterable[int]) -> None:
    """Compare both protocols; odd seeds are throttled. Raises AssertionError with the seed that reproduces it."""
    with slow_tenant(node) as header:
        for seed in seeds:
            try:
                compare(node, seed, (header,) if seed % 2 else ())
                scramble(node, seed)
            except Exception as error:
                raise AssertionError(f"seed {seed}: {type(error).__name__} {error}") from error


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.server.http.protocol.fuzz", description=__doc__)
    parser.add_argument("--seed", type=int, help="run only this seed")
    seed = parser.parse_args().seed
    with tempfile.TemporaryDirectory() as folder, redis_server(Path(folder) / "redis") as server:
        node = LoopNode(Path(folder) / "n1", server.url).start()
        try:
            if seed is not None:
                check(node, [seed])
                return
            for begin in count(int(time.time()), SEEDS):
                check(node, range(begin, begin + SEEDS))
                print(f"no difference with the seeds {begin} to {begin + SEEDS - 1}", flush=True)
        finally:
            node.stop()


if __name__ == "__main__":
    main()
