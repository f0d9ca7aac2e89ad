"""Checks the head of a request, which is its request line and headers, and finds the request's endpoint."""

from collections.abc import Mapping
from typing import Any

import httptools

from simpul_server.api.invoke import PROBES
from simpul_server.error_registry import HeadTooLarge, HostUnknown, MethodNotAllowed, OriginForeign, RequestMalformed
from simpul_server.errors import SimpulError
from simpul_server.http.exchange import Head, RequestHandler
from simpul_server.http.problem import Headers
from simpul_server.http.protocol.known_heads import HEAD_END, KnownHeads
from simpul_server.http.routes import Routes
from simpul_server.http.trusted_hosts import HOST_REFUSAL, TrustedHosts
from simpul_server.settings.config import Config

_UPGRADE_HEADERS = (b"upgrade", b"http2-settings")
_SENT_BY_BROWSERS = frozenset((b"origin", b"sec-fetch-site"))


class Heads:
    """Reads the heads of all connections to one port."""

    def __init__(self, routes: Routes, hosts: TrustedHosts, limits: Config, *, has_middleware: bool = False) -> None:
        self.has_middleware = has_middleware
        """Whether the node has middleware. If so, all requests go through ASGI, even those that will be refused."""
        self._routes = Routes() if has_middleware else routes
        self._hosts = hosts
        self._headers_max = limits.headers_max
        self.known = KnownHeads(limits.head_bytes_max)

    def read(self, parser: httptools.HttpRequestParser, url: bytes, headers: Headers) -> Head:
        """Validate and route the head that `parser` has just read.

        Raises HeadTooLarge, RequestMalformed, HostUnknown, OriginForeign or UnicodeDecodeError.
        """
        names, refusal = dict(headers), None
        if (
            names.get(b"host") not in self._hosts.accepted
            or not _SENT_BY_BROWSERS.isdisjoint(names)
            or not len(names) == len(headers) <= self._headers_max
        ):
            refusal = self._check(url, parser.get_http_version(), headers, names)
        keep_alive = parser.should_keep_alive()
        if not keep_alive or b"connection" in names:
            version = parser.get_http_version()
            if version not in ("1.1", "1.0"):
                raise RequestMalformed(reason=f"its version is HTTP/{version}")
            # An HTTP/1.0 connection is always closed, because keeping it would need an extra response header.
            keep_alive = keep_alive and version == "1.1"
        method = parser.get_method()
        scope: dict[str, Any] | None = None
        endpoint: RequestHandler | None = self._routes.operations.get(url) if method == b"POST" else None
        if endpoint is None:
            url, refusal_of_target = self._target(url)
            path, _, query = url.partition(b"?")
            direct = self._routes.find_direct(method, path)
            endpoint = direct.with_query if query and direct else direct
            if endpoint is None:
                scope = {"method": method.decode("ascii"), "http_version": parser.get_http_version()}
                scope |= {"path": path.decode("ascii"), "raw_path": path, "query_string": query, "headers": headers}
                scope[HOST_REFUSAL] = refusal or refusal_of_target
        head = Head.of(endpoint, url, headers, names)
        head.keep_alive, head.scope = keep_alive, scope
        head.expects_continue = b"expect" in names and names[b"expect"].lower() == b"100-continue"
        return head

    def _check(self, url: bytes, version: str, headers: Headers, names: Mapping[bytes, bytes]) -> SimpulError | None:
        if len(headers) > self._headers_max:
            raise HeadTooLarge(limit=self._headers_max, unit="headers")
        for once in (b"host", b"origin"):
            if sum(name == once for name, _ in headers) > 1:
                raise RequestMalformed(reason=f"it has more than one {once.decode()} header")
        if b"host" not in names and version == "1.1":
            raise RequestMalformed(reason="it has no host header")
        # Health probes are served for any host name.
        return None if url.decode("latin-1") in PROBES else self._check_host(names)

    def _check_host(self, names: Mapping[bytes, bytes]) -> SimpulError | None:
        """Raise an error for an untrusted host or origin. With middleware, return it for the application to send."""
        try:
            self._hosts.check(names)
        except (HostUnknown, OriginForeign) as refusal:
            if not self.has_middleware:
                raise
            return refusal.with_traceback(None)
        return None

    def _target(self, url: bytes) -> tuple[bytes, SimpulError | None]:
        """Return the path with its query, and the result of `_check_host` if the URL names a host.

        A client that expects a proxy sends an absolute URL, whose host must be trusted like the Host header.
        """
        if ord("#") in url:
            raise RequestMalformed(reason="there is a # in its path")
        if url.startswith((b"/", b"*")):
            return url, None
        before, mark, query = url.partition(b"?")
        host, _, path = before.partition(b"://")[2].partition(b"/")
        return b"/" + path + mark + query, self._check_host({b"host": host})


def without_upgrade(parser: httptools.HttpRequestParser, url: bytes, headers: Headers) -> bytes:
    """The bytes of a head without its protocol upgrade (RFC 9110, section 7.8). Raises MethodNotAllowed."""
    method = parser.get_method()
    if method == b"CONNECT":
        raise MethodNotAllowed(path=url.decode("latin-1"), method="CONNECT", allowed="GET, POST")
    lines = [b"%b %b HTTP/%b" % (method, url, parser.get_http_version().encode())]
    for name, value in headers:
        tokens = value.split(b",")
        kept = (token for token in tokens if name != b"connection" or token.strip().lower() not in _UPGRADE_HEADERS)
        if name not in _UPGRADE_HEADERS:
            lines.append(b"%b: %b" % (name, b",".join(kept)))
    return b"\r\n".join(lines) + HEAD_END
