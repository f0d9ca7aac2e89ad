"""How both clients encode a request, and parse a response however it is cut into packets."""

import pytest
from simpul.transport.call import Call
from simpul.transport.wire import Endpoint, NotHttp, Response, ResponseParser

BODY = b'{"a":1}'
USUAL = b"HTTP/1.1 200 OK\r\ncontent-length: 7\r\n\r\n" + BODY
CHUNKED = b"HTTP/1.1 503 Busy\r\nRetry-After: 2\r\nTransfer-Encoding: chunked\r\n\r\n7\r\n%b\r\n0\r\n\r\n" % BODY


def parse(*packets: bytes) -> Response:
    """The response on a connection that receives these packets, and is then closed by the other side."""
    parser = ResponseParser()
    return next(response for packet in (*filter(None, packets), b"") if (response := parser.feed(packet)))


def with_header(line: bytes) -> bytes:
    return USUAL.replace(b"\r\n\r\n", b"\r\n%b\r\n\r\n" % line)


@pytest.mark.parametrize(
    ("sent", "expected"),
    [
        (USUAL, Response(200, None, BODY, False)),
        (USUAL.replace(b"200 OK", b"409 Conflict"), Response(409, None, BODY, False)),
        (with_header(b"retry-after: 1").replace(b"200", b"429"), Response(429, "1", BODY, False)),
        (with_header(b"Location: /a").replace(b"200", b"307"), Response(307, None, BODY, False, "/a")),
        (CHUNKED, Response(503, "2", BODY, False)),
        (b"HTTP/1.1 100 Continue\r\n\r\n" + USUAL, Response(200, None, BODY, False)),
        (b"HTTP/1.1 200 OK\r\n\r\n" + BODY, Response(200, None, BODY, True)),
        (USUAL.replace(b"1.1", b"1.0"), Response(200, None, BODY, True)),
        (with_header(b"Connection: keep-alive"), Response(200, None, BODY, False)),
        (with_header(b"Connection: close"), Response(200, None, BODY, True)),
        (with_header(b"Connection: keep-alive, close"), Response(200, None, BODY, True)),
        (with_header(b"Via: proxy\nConnection: close"), Response(200, None, BODY, True)),
    ],
)
def test_response_may_be_cut_at_any_byte(sent: bytes, expected: Response) -> None:
    for cut in range(len(sent)):
        assert parse(sent[:cut], sent[cut:]) == expected
    assert parse(*(bytes([byte]) for byte in sent)) == expected


@pytest.mark.parametrize("sent", [USUAL, CHUNKED])
def test_connection_that_ends_early_is_an_error(sent: bytes) -> None:
    for cut in range(len(sent)):
        with pytest.raises(ConnectionResetError):
            parse(sent[:cut])


@pytest.mark.parametrize("sent", [USUAL, CHUNKED])
def test_connection_with_bytes_after_the_response_is_not_reused(sent: bytes) -> None:
    for response in (parse(sent + b"more"), parse(sent[:-1], sent[-1:] + b"more")):
        assert (response.content, response.will_close) == (BODY, True)


@pytest.mark.parametrize(
    "sent",
    [
        b"-ERR unknown command\r\n",
        with_header(b"content-length: 8"),
        CHUNKED.replace(b"7\r\n", b"seven\r\n"),
        b"HTTP/1.1 101 Switching Protocols\r\n\r\n",
    ],
)
def test_malformed_response_is_an_error(sent: bytes) -> None:
    with pytest.raises(NotHttp):
        ResponseParser().feed(sent)


@pytest.mark.parametrize(
    ("url", "host", "port", "authority"),
    [
        ("http://[::1]", "::1", 80, b"[::1]"),
        ("https://n1/simpul", "n1", 443, b"n1"),
        ("http://bücher.test:8001", "bücher.test", 8001, b"xn--bcher-kva.test:8001"),
    ],
)
def test_host_and_port_of_an_address(url: str, host: str, port: int, authority: bytes) -> None:
    endpoint = Endpoint(url, {})
    assert (endpoint.host, endpoint.port) == (host, port)
    assert b"\r\nHost: %b\r\n" % authority in endpoint.encode(Call("/nodes", b""), {})


def test_path_cannot_break_the_request_line() -> None:
    encoded = Endpoint("http://n1", {}).encode(Call("/queue/a b\r\n%2F?c=d", b""), {})
    assert encoded.startswith(b"GET /queue/a%20b%0D%0A%2F?c=d HTTP/1.1\r\n")
