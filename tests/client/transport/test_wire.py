"""How the blocking client reads a response, however it is cut into packets."""

from http.client import IncompleteRead, RemoteDisconnected

import pytest
from simpul.blocking.wire import Response, read

USUAL = b'HTTP/1.1 200 OK\r\ncontent-length: 7\r\n\r\n{"a":1}'
CHUNKED = b'HTTP/1.1 503 Busy\r\nRetry-After: 2\r\nTransfer-Encoding: chunked\r\n\r\n7\r\n{"a":1}\r\n0\r\n\r\n'


class Packets:
    """A socket that receives these packets, and is then closed by the other side."""

    def __init__(self, *packets):
        self._packets = list(packets)

    def recv(self, _size):
        return self._packets.pop(0) if self._packets else b""

    def recv_into(self, buffer):
        packet = self.recv(len(buffer))
        buffer[: len(packet)] = packet
        return len(packet)


@pytest.mark.parametrize(("sent", "status", "retry_after"), [(USUAL, 200, None), (CHUNKED, 503, "2")])
def test_a_response_may_be_cut_at_any_byte(sent, status, retry_after) -> None:
    for cut in range(1, len(sent) + 1):
        assert read(Packets(sent[:cut], sent[cut:])) == Response(status, retry_after, b'{"a":1}', False)


@pytest.mark.parametrize(
    ("value", "will_close"), [(b"keep-alive", False), (b"close", True), (b"keep-alive, close", True)]
)
def test_the_connection_header_of_a_proxy_decides_whether_the_connection_is_reused(value, will_close) -> None:
    sent = USUAL.replace(b"\r\n\r\n", b"\r\nConnection: %b\r\n\r\n" % value)
    assert read(Packets(sent)) == Response(200, None, b'{"a":1}', will_close)


def test_a_connection_that_ends_early_is_an_error() -> None:
    with pytest.raises(RemoteDisconnected):
        read(Packets())
    with pytest.raises(IncompleteRead):
        read(Packets(USUAL[:-1]))


def test_a_connection_with_bytes_after_the_response_is_not_reused() -> None:
    assert read(Packets(USUAL + b"more")) == Response(200, None, b'{"a":1}', True)


def test_a_header_after_a_bare_line_feed_is_not_overlooked() -> None:
    sent = USUAL.replace(b"\r\n\r\n", b"\r\nVia: proxy\nConnection: close\r\n\r\n")
    assert read(Packets(sent)) == Response(200, None, b'{"a":1}', True)
