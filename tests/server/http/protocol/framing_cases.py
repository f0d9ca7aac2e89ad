"""Raw requests, grouped by whether a node accepts their framing, closes after them, or refuses them."""

from tests.harness.clients.wire import HOST, post

BODY = b'{"key":"outer","value":1}'
NEXT = post("/cache/put", {"key": "inner", "value": 1})
SIZE = b"Content-Length: %d\r\n" % len(BODY)
CHUNKED = b"Transfer-Encoding: chunked\r\n"
CHUNKS = b"%x\r\n%b\r\n0\r\n\r\n" % (len(BODY), BODY)


def framed(headers: bytes, body: bytes = BODY, line: bytes = b"POST /cache/put HTTP/1.1", host: bytes = HOST) -> bytes:
    return line + b"\r\n" + host + headers + b"\r\n" + body


FINE = {
    "a length": framed(SIZE),
    "a length with blanks around it": framed(b"Content-Length:\t %d \t\r\n" % len(BODY)),
    "a length behind thousands of zeros": framed(b"Content-Length: %025d\r\n" % len(BODY)).replace(
        b": 0", b": " + b"0" * 5_000
    ),
    "chunks": framed(CHUNKED, CHUNKS),
    "chunks, in capitals": framed(b"TRANSFER-ENCODING: CHUNKED\r\n", CHUNKS),
    "a chunk with an extension": framed(CHUNKED, CHUNKS.replace(b"\r\n", b";a=b\r\n", 1)),
    "chunks that hold an empty line": framed(CHUNKED, b"4\r\n\r\n\r\n\r\n" + CHUNKS),
    "a body that looks like a request": framed(
        b"Content-Length: %d\r\n" % (len(BODY) + len(NEXT) + 11), BODY[:-1] + b',"ttl_ms":5' + b" " * len(NEXT) + b"}"
    ),
    "an empty line before it": b"\r\n\r\n" + framed(SIZE),
    "a full URL": framed(SIZE, line=b"POST http://127.0.0.1/cache/put HTTP/1.1"),
    "an offer of HTTP/2, as curl makes it": framed(
        b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQAAP__\r\n" + SIZE
    ),
    "an offer of HTTP/2, in chunks": framed(b"Upgrade: h2c\r\nConnection: upgrade\r\n" + CHUNKED, CHUNKS),
    "an offer of a WebSocket": framed(b"Connection: keep-alive, Upgrade\r\nUpgrade: websocket\r\n" + SIZE),
}
CLOSING = {
    "close": framed(b"Connection: close\r\n" + SIZE),
    "close beside an offer of HTTP/2": framed(b"Connection: Upgrade, close\r\nUpgrade: h2c\r\n" + SIZE),
    "HTTP/1.0": framed(SIZE, line=b"POST /cache/put HTTP/1.0"),
    "HTTP/1.0 that asks to be kept": framed(b"Connection: keep-alive\r\n" + SIZE, line=b"POST /cache/put HTTP/1.0"),
}
REFUSED = {
    "a length and chunks": framed(b"Content-Length: 4\r\n" + CHUNKED, CHUNKS),
    "chunks and a length": framed(CHUNKED + b"Content-Length: 4\r\n", CHUNKS),
    "two lengths": framed(SIZE + b"Content-Length: 3\r\n"),
    "one length twice": framed(SIZE * 2),
    "a list of lengths": framed(b"Content-Length: 25, 25\r\n"),
    "a length with a sign": framed(b"Content-Length: +25\r\n"),
    "a negative length": framed(b"Content-Length: -1\r\n"),
    "a length in hexadecimal digits": framed(b"Content-Length: 0x19\r\n"),
    "a length with a gap": framed(b"Content-Length: 2 5\r\n"),
    "no length": framed(b"Content-Length:\r\n"),
    "a length beyond 64 bits": framed(b"Content-Length: 18446744073709551641\r\n"),
    "a coding that is not known": framed(b"Transfer-Encoding: xchunked\r\n", CHUNKS),
    "a coding around chunks": framed(b"Transfer-Encoding: gzip, chunked\r\n", CHUNKS),
    "chunks that are not last": framed(b"Transfer-Encoding: chunked, identity\r\n", CHUNKS),
    "chunks twice": framed(CHUNKED * 2, CHUNKS),
    "chunks behind a vertical tab": framed(b"Transfer-Encoding: \x0bchunked\r\n", CHUNKS),
    "a blank before a colon": framed(b"Transfer-Encoding : chunked\r\n", CHUNKS),
    "bare line feeds": framed(SIZE).replace(b"\r\n", b"\n"),
    "one bare line feed": framed(b"X: a\n" + SIZE),
    "a bare carriage return": framed(b"X: a\r" + SIZE),
    "a folded header": framed(b"X: a\r\n b\r\n" + SIZE),
    "a folded length": framed(b"Content-Length:\r\n 25\r\n"),
    "a header without a colon": framed(b"X\r\n" + SIZE),
    "a header without a name": framed(b": x\r\n" + SIZE),
    "a zero byte": framed(b"X: a\0b\r\n" + SIZE),
    "no host": framed(SIZE, host=b""),
    "two hosts": framed(HOST + SIZE),
    "a chunk size behind a bare line feed": framed(CHUNKED, CHUNKS.replace(b"\r\n", b"\n", 1)),
    "a chunk extension behind a bare line feed": framed(CHUNKED, CHUNKS.replace(b"\r\n", b";a\n", 1)),
    "a chunk that ends with a bare line feed": framed(CHUNKED, CHUNKS.replace(b"}\r\n", b"}\n", 1)),
    "a chunk that does not end": framed(CHUNKED, CHUNKS.replace(b"}\r\n", b"}", 1)),
    "a chunk size with 0x": framed(CHUNKED, b"0x" + CHUNKS),
    "a negative chunk size": framed(CHUNKED, b"-" + CHUNKS),
    "a chunk size beyond 64 bits": framed(CHUNKED, b"100000000000000" + CHUNKS),
    "a length behind the chunks": framed(CHUNKED, CHUNKS[:-2] + b"Content-Length: 5\r\n\r\n"),
    "HTTP/0.9": b"GET /health\r\n\r\n",
    "HTTP/1.2": framed(SIZE, line=b"POST /cache/put HTTP/1.2"),
    "HTTP/2": framed(SIZE, line=b"POST /cache/put HTTP/2.0"),
    "the beginning of HTTP/2": b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
    "the beginning of TLS": b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03",
    "a method in small letters": framed(SIZE, line=b"post /cache/put HTTP/1.1"),
    "a tunnel": framed(b"", b"", line=b"CONNECT 127.0.0.1:6379 HTTP/1.1"),
    "a blank in the path": framed(b"", b"", line=b"GET /cache/a b HTTP/1.1"),
    "a # in the path": framed(SIZE, line=b"POST /cache/put#a HTTP/1.1"),
    "bytes beyond ASCII in the path": framed(b"", b"", line="GET /cache/ö HTTP/1.1".encode()),
}
