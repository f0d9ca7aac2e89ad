"""Long responses are compressed on request; compressed requests are refused."""

import asyncio
import base64
import gzip
import json
import random
from collections.abc import Callable

import pytest

from simpul_server.http.codec.compression import GZIP_BYTES_MIN, gzipped, takes_gzip
from tests.harness.support import NodeProcess, call

ASKS = {"Accept-Encoding": "gzip"}


def test_long_response_is_compressed_when_the_client_accepts_it(node: NodeProcess, name: Callable[[], str]) -> None:
    key, value = name(), "x" * GZIP_BYTES_MIN
    node.post("/cache/put", {"key": key, "value": value})
    plain = node.post("/cache/get", {"key": key})
    packed = node.post("/cache/get", {"key": key}, **ASKS)
    assert "content-encoding" not in plain.headers
    assert (packed.headers["content-encoding"], packed.headers["vary"]) == ("gzip", "accept-encoding")
    assert len(packed.body) < len(plain.body) / 10
    assert json.loads(gzip.decompress(packed.body))["value"] == plain.json["value"] == value


def test_short_response_is_not_compressed(node: NodeProcess) -> None:
    assert node.post("/cache/get", {"key": "absent"}, **ASKS).json == {"value": None, "found": False}


def test_concurrent_clients_share_one_compressed_response() -> None:
    async def ask() -> list[bytes | None]:
        return await asyncio.gather(*(gzipped(b"x" * 1_000_000) for _ in range(8)))

    assert len([packed for packed in asyncio.run(ask()) if packed is not None]) == 1


def test_incompressible_response_is_not_compressed() -> None:
    noise = random.Random(1).randbytes(GZIP_BYTES_MIN)
    assert asyncio.run(gzipped(noise.hex().encode())) is not None
    assert asyncio.run(gzipped(base64.b64encode(noise))) is None


def test_long_pages_are_compressed_too(node: NodeProcess) -> None:
    packed = call(f"{node.url}/openapi.json", headers=ASKS)
    assert packed.headers["content-encoding"] == "gzip"
    assert json.loads(gzip.decompress(packed.body)) == node.get("/openapi.json").json


@pytest.mark.parametrize("size", [100, 300_000])
def test_a_compressed_request_is_415(node: NodeProcess, size: int) -> None:
    body = gzip.compress(json.dumps({"key": "k", "value": "x" * size}).encode(), 0)
    answer = call(f"{node.url}/cache/put", "POST", body, {"Content-Encoding": "gzip"})
    assert (answer.status, answer.json["code"], answer.json["encoding"]) == (415, "encoding_unsupported", "gzip")
    assert answer.headers["accept-encoding"] == "identity"


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("gzip", True),
        ("deflate, GZIP;q=0.5", True),
        ("gzip; q=0", False),
        ("br", False),
        ("x-gzip", False),
        ("", False),
    ],
)
def test_accept_encoding_is_read_as_the_rfc_says(value: str, expected: bool) -> None:
    assert takes_gzip([(b"accept-encoding", value.encode())]) is expected
