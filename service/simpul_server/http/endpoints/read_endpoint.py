"""The endpoint of a read: it makes the request from the URL, and responds with JSON, text or a versioned value."""

from typing import Any

import msgspec

from simpul_server.api.bound_operation import internal_error
from simpul_server.api.invoke import invoke
from simpul_server.api.operation import Services
from simpul_server.api.read import Read, Text, Versioned
from simpul_server.api.remote_caller import CallerGone, RemoteCaller
from simpul_server.errors import SimpulError
from simpul_server.http.codec.compression import GZIP_BYTES_MIN, GZIPPED, gzipped
from simpul_server.http.codec.conditions import entity_tag, is_listed
from simpul_server.http.codec.query import UrlReader
from simpul_server.http.endpoints.endpoint import Endpoint
from simpul_server.http.exchange import Exchange
from simpul_server.http.problem import JSON, Headers, HttpResponse, headers_of, problem
from simpul_server.runtime.time_slices import StepScheduler

_encode = msgspec.json.Encoder().encode


class ReadEndpoint(Endpoint):
    is_streamed = False
    """Whether only the ASGI application can handle it."""

    def __init__(self, read: Read, services: Services, turns: StepScheduler) -> None:
        super().__init__(read, services)
        self.read = read
        self._request_in = UrlReader(read).request
        self._turns = None if read.is_brief else turns

    async def handle(self, exchange: Exchange, caller: RemoteCaller) -> HttpResponse:
        head = exchange.head
        try:
            found = await invoke(self.operation, exchange, caller)
            if type(found) is Versioned:
                return _unless_known(found, head.headers)
            reply, content_type = (found.text, found.content_type) if type(found) is Text else (_encode(found), JSON)
            if len(reply) >= GZIP_BYTES_MIN and head.takes_gzip and (packed := await gzipped(reply)) is not None:
                return 200, [*headers_of(packed, content_type), *GZIPPED], packed
            return 200, None if content_type is JSON else headers_of(reply, content_type), reply
        except SimpulError as error:
            return problem(error)
        except CallerGone:
            raise
        except Exception as error:
            return problem(internal_error(error, self.read.path))

    async def decode(self, exchange: Exchange) -> Any:
        if self._turns is not None:
            await self._turns.next()
        path, _, query = exchange.head.target.decode("latin-1").partition("?")
        return self._request_in(path, query)


def _unless_known(found: Versioned, headers: Headers) -> HttpResponse:
    """Responds with a value, unless the client already has this version. The value is not compressed, because the ETag
    identifies these exact bytes. Raises FieldInvalid.
    """
    # no-cache: an HTTP cache may store the value, but must ask before each use.
    tag = [(b"etag", entity_tag(found.version).encode()), (b"cache-control", b"no-cache")]
    known = ", ".join(value.decode("latin-1") for name, value in headers if name == b"if-none-match")
    if known and is_listed(known, found.version):
        return 304, tag, b""
    return 200, [*tag, *headers_of(found.value)], found.value
