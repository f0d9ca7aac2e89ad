"""Checks for which host name a request is, and which web page sent it. This protects the node against pages of other
sites.

A browser sends requests to this node for any page that asks it to, even from inside a private network. Three headers
reveal this, and a page cannot forge them:

* `Host` is the site that the browser believes it is talking to. An attacker can point a name of their own to this
  node's address (DNS rebinding). So only names that are known to belong to this node are served. An address is safe.
* `Origin` is the site of the page that sent the request. It must be the site to which the request goes.
* `Sec-Fetch-Site` says whether this is so, even where a browser leaves `Origin` out, as for images and frames. Only a
  user who follows a link may come from another site, because the page with the link cannot read the response.

Programs do not send the last two headers. `Content-Type` says nothing about the sender.
"""

import re
from collections.abc import Iterable, Mapping
from ipaddress import ip_address
from urllib.parse import urlsplit

from simpul_server.error_registry import HostUnknown, OriginForeign, RequestMalformed
from simpul_server.settings.config import Config

HOST_REFUSAL = "simpul.host_refusal"
"""The key in an ASGI scope of the error for a foreign host or origin, which the application sends."""
_ACCEPTED_MAX = 1_000
"""How many accepted `Host` headers are remembered. Clients can write an address in more ways than that."""
_NUMERIC = re.compile(r"[0-9.]+")
_LOCALHOST = "localhost"
_FOREIGN = (b"cross-site", b"same-site")
"""Values of `Sec-Fetch-Site` that mean another origin. Another port of this machine is the same site, but another
origin."""


class TrustedHosts:
    def __init__(self, names: Iterable[str], pages: Iterable[str] = ()) -> None:
        """`names` are host names without ports. `pages` are the origins whose pages may send requests, as browsers
        write them.
        """
        self._names = frozenset(name.lower() for name in names)
        self._pages = frozenset(page.lower().encode() for page in pages)
        self.accepted: set[bytes] = set()
        """`Host` headers that were accepted before. Almost every request has one of them."""

    @classmethod
    def of(cls, config: Config) -> "TrustedHosts":
        own = (urlsplit(url).hostname or "" for url in config.known_urls)
        return cls((*own, *(host.partition(":")[0] for host in config.hosts)), config.hosts)

    def check(self, headers: Mapping[bytes, bytes]) -> None:
        """Checks a request. Raises HostUnknown, OriginForeign or RequestMalformed."""
        host = headers.get(b"host")
        if host is not None and host not in self.accepted:
            self._check_host(host)
        origin = headers.get(b"origin")
        if origin is None:
            if headers.get(b"sec-fetch-site") in _FOREIGN and headers.get(b"sec-fetch-dest") != b"document":
                raise OriginForeign(origin="another site")
            return
        page = origin.partition(b"://")[2].lower()
        if page not in self._pages and (not page or host is None or page != host.lower()):
            raise OriginForeign(origin=_shown(origin))

    def _check_host(self, host: bytes) -> None:
        if not self._is_ours(_name_in(host)):
            raise HostUnknown(host=_shown(host))
        if len(self.accepted) >= _ACCEPTED_MAX:
            self.accepted.clear()
        self.accepted.add(host)

    def _is_ours(self, name: str) -> bool:
        if name in self._names or name == _LOCALHOST or name.endswith(f".{_LOCALHOST}"):
            return True
        if _NUMERIC.fullmatch(name):
            return True  # no host name ends with a number, so this is an address, perhaps a shortened one
        try:
            ip_address(name)
        except ValueError:
            return False
        return True


def _name_in(host: bytes) -> str:
    """The host name without its port. Raises RequestMalformed."""
    try:
        parts = urlsplit(f"//{host.decode('ascii')}")
        name, _ = parts.hostname, parts.port
    except ValueError:
        name = None
    if name is None or parts.netloc.encode() != host or "@" in parts.netloc:
        raise RequestMalformed(reason="its Host header is not a valid host name")
    return name.removesuffix(".")


def _shown(value: bytes) -> str:
    return value.decode("ascii", "replace")
