"""Parses REDIS_URL: it says where Redis is, and how to reach each server found there.

A URL names one server (redis://, rediss://, unix://), the sentinels that know the primary of a service
(redis+sentinel://host:port,.../service), some servers of a cluster (redis+cluster://host:port,...), or all servers of a
replication group (redis+group://host:port,...). User, password and options apply to every Redis server that is found.
TLS (rediss+...) also applies to the sentinels.

Credentials can change while a node runs. So those in a file are read again for every connection: that of the option
`password_file`, and that of a REDIS_URL which is `@FILE`.
"""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from enum import Enum
from functools import partial
from pathlib import Path
from typing import NamedTuple
from urllib.parse import SplitResult, parse_qsl, quote, unquote, urlencode, urlsplit

from simpul.common.saved_text import NotUnicode, value_in

from simpul_server.settings.redis_url_options import understood

REDIS_PORT = 6379
SENTINEL_PORT = 26379
_HOSTS = re.compile(r"(?<=://)[^/?#]*")
_PASSWORD = re.compile(r"(//[^:@/?\[]*):(?!\d+(,[^/?@]*)?(/[^?@]*)?\?\w+=).*@", re.DOTALL)
"""Up to the last @, because a password may have any character in it. A port with options after it is no password."""


class Topology(Enum):
    STANDALONE = "standalone"
    SENTINEL = "sentinel"
    CLUSTER = "cluster"
    GROUP = "group"


class Server(NamedTuple):
    """One server: the address that people see, and the URL to which redis-py connects."""

    address: str
    url: str
    is_sentinel: bool = False
    shared_tls_name: str = ""
    """For a replica: the host in REDIS_URL, which may move to it, and so may be the only name in its certificate."""


_SCHEME = re.compile(r"(?:redis|valkey)(?P<tls>s?)(?:\+(?P<topology>sentinel|cluster|group))?|unix")


class Credentials(NamedTuple):
    user: str
    password: str


class _Login:
    """The credentials for one kind of server. Raises ValueError if they cannot be read at first."""

    def __init__(self, read: Callable[[], Credentials]) -> None:
        self._read = read
        self._last = read()

    def now(self) -> Credentials:
        # A file may be missing or empty while it is replaced. If it stays so, Redis refuses the old password in time.
        with suppress(ValueError):
            self._last = self._read()
        return self._last


@dataclass(frozen=True, slots=True)
class RedisUrl:
    """A parsed URL. `seeds` are its addresses: of the server, the sentinels, the group, or some of the cluster."""

    topology: Topology
    seeds: tuple[str, ...]
    service: str
    scheme: str
    """redis, rediss or unix."""
    options: tuple[tuple[str, str], ...] = field(repr=False)
    """As redis-py takes them, with the database and without credentials."""
    login: _Login
    sentinel_login: _Login
    warnings: tuple[str, ...] = ()
    """About parts that may not mean what their writer thinks."""

    def server(self, address: str) -> Server:
        """A Redis server with the current user and password, and the TLS and options of this URL."""
        server = self._at(address, self.login.now(), self.options)
        if self.is_tls and self.topology is Topology.STANDALONE and address != self.seeds[0]:
            host, _ = split(self.seeds[0])
            return server._replace(shared_tls_name=host)
        return server

    def server_with_login(self, address: str, credentials: Credentials) -> Server:
        """A Redis server with another login, which need not be allowed to select a database."""
        return self._at(address, credentials, tuple(pair for pair in self.options if pair[0] != "db"))

    def sentinel(self, address: str) -> Server:
        """A sentinel. It has its own users, and no databases."""
        options = tuple(pair for pair in self.options if pair[0] != "db")
        return self._at(address, self.sentinel_login.now(), options)._replace(is_sentinel=True)

    @property
    def user(self) -> str:
        return self.login.now().user

    @property
    def is_tls(self) -> bool:
        return self.scheme == "rediss"

    def _at(self, address: str, credentials: Credentials, options: tuple[tuple[str, str], ...]) -> Server:
        login = ":".join(quote(part, safe="") for part in credentials) + "@" if any(credentials) else ""
        place = quote(address) if self.scheme == "unix" else address
        return Server(address, f"{self.scheme}://{login}{place}{f'?{urlencode(options)}' if options else ''}")


def parse(text: str) -> RedisUrl:
    """Parse a URL, or @FILE with one. Raises ValueError with a message that says what is wrong and contains no
    password."""

    def source() -> str:
        return _read(text[1:]) if text.startswith("@") else text

    scheme, topology, hosts, path, options = _split_url(source())
    service = ""
    warnings: tuple[str, ...] = ()
    if "=" in hosts or ("=" in path and topology is Topology.STANDALONE and scheme != "unix"):
        raise ValueError("it has = in its host or path, but options begin with ?, as in redis://host:6379/0?ssl=true")
    if scheme == "unix":
        seeds: tuple[str, ...] = (path or options.get("path", ""),)
        if not seeds[0]:
            raise ValueError("it names no socket, as in unix:///run/redis.sock")
    elif topology is Topology.STANDALONE:
        seeds = (_one_address(hosts, options),)
        options = {**_database_in(path), **options}
        if not re.fullmatch(r"[0-9]*", path.strip("/")):
            used = options.get("db", "0")
            warnings = (f"the path of REDIS_URL is not a plain number such as /5: database {used} is used",)
    else:
        port = SENTINEL_PORT if topology is Topology.SENTINEL else REDIS_PORT
        seeds, service = tuple(_address(host, port) for host in hosts.split(",") if host), path.strip("/")
        if not seeds:
            raise ValueError("it names no host")
        if topology is Topology.SENTINEL:
            _check_service(service)
        elif topology is Topology.GROUP:
            seeds, options = tuple(dict.fromkeys(seeds)), {**_database_of_group(service), **options}
        elif service not in ("", "0") or options.get("db", "0") != "0":
            raise ValueError("a cluster has one database, so it takes neither a path nor a db")
    elsewhere = ("username", "password", "sentinel_", "host", "port", "path")
    kept = tuple(pair for pair in options.items() if not pair[0].startswith(elsewhere))
    login, sentinel_login = (_Login(partial(_credentials, source, prefix)) for prefix in ("", "sentinel_"))
    service = service if topology is Topology.SENTINEL else ""
    return RedisUrl(topology, seeds, service, scheme, kept, login, sentinel_login, warnings)


class _Parts(NamedTuple):
    scheme: str
    topology: Topology
    hosts: str
    path: str
    options: dict[str, str]
    """With the user and password from before the hosts."""


def _split_url(text: str) -> _Parts:
    if any(character.isspace() for character in text):
        raise ValueError("it contains whitespace")
    parts, netloc = _split_off_hosts(text)
    if "://" not in text:
        raise ValueError("it has no scheme, as in redis://host:6379")
    found = _SCHEME.fullmatch(parts.scheme)
    if found is None:
        raise ValueError(f"there is no scheme {parts.scheme!r}")
    hidden = _PASSWORD.search(text)
    if hidden and re.search("[/?#]", hidden[0][2:]) and not (parts.scheme == "unix" or _has_options(parts, netloc)):
        raise ValueError("its password has one of / ? # in it: write them as %2F %3F %23, or use ?password_file=FILE")
    is_tls, options = understood(parse_qsl(parts.query), is_tls=bool(found["tls"]))
    if is_tls and parts.scheme == "unix":
        raise ValueError("a Unix socket has no TLS")
    if parts.scheme == "unix":
        options.pop("socket_keepalive", None)
    login, _, hosts = netloc.rpartition("@")
    if found["topology"] == "group" and "@" in login and login.endswith("," + login.partition("@")[0]):
        raise ValueError("the user and password belong in it only once, before the first host")
    given = zip(("username", "password"), login.partition(":")[::2], strict=True)
    options |= {name: unquote(value) for name, value in given if value}
    scheme = "unix" if parts.scheme == "unix" else "rediss" if is_tls else "redis"
    return _Parts(scheme, Topology(found["topology"] or "standalone"), hosts, unquote(parts.path), options)


def _has_options(parts: SplitResult, netloc: str) -> bool:
    """Whether every @ after the hosts is in the value of an option."""
    return "@" in netloc and "@" not in parts.path + parts.fragment and bool(re.match(r"\w+=", parts.query))


def _credentials(source: Callable[[], str], prefix: str) -> Credentials:
    options = _split_url(source()).options
    password, file = options.get(f"{prefix}password", ""), options.get(f"{prefix}password_file")
    if password and file:
        raise ValueError(f"it has both a password and {prefix}password_file")
    return Credentials(options.get(f"{prefix}username", ""), _read(file) if file else password)


def _read(file: str) -> str:
    try:
        text = value_in(Path(file))
    except OSError as error:
        raise ValueError(f"{file} cannot be read: {error.strerror}") from None
    except NotUnicode:
        raise ValueError(f"{file} is neither UTF-8 nor UTF-16") from None
    if not text:
        raise ValueError(f"{file} is empty")
    return text


def _split_off_hosts(text: str) -> tuple[SplitResult, str]:
    """The parts of a URL, and the credentials and hosts in it. urlsplit refuses several hosts if one is in brackets."""
    found = _HOSTS.search(text)
    return urlsplit(_HOSTS.sub("", text, count=1)), found[0] if found else ""


def _check_service(service: str) -> None:
    if not service:
        raise ValueError("it names no service: what the sentinels call the primary comes after the hosts, as /name")
    if "/" in service:
        raise ValueError("the name of its service has a / in it; a database goes into ?db=")


def _database_in(path: str) -> dict[str, str]:
    """Like redis-py, this ignores a path that is not a number."""
    try:
        return {"db": str(int(path.replace("/", "")))}
    except ValueError:
        return {}


def _database_of_group(path: str) -> dict[str, str]:
    if path and not path.isdecimal():
        raise ValueError("a group has no service name: its path can only be a database, as in /0")
    return _database_in(path)


def _one_address(host: str, options: dict[str, str]) -> str:
    if "," in host:
        raise ValueError("it names several hosts: those are for redis+group://, redis+cluster:// or redis+sentinel://")
    if host.endswith(":0"):
        raise ValueError("there is no port 0")
    if not host or host.startswith(":"):
        host = options.get("host", "localhost") + host
    return _address(host, int(options.get("port", REDIS_PORT)))


def server_address(text: str) -> str:
    """The address of a Redis server as `RedisUrl.seeds` has it, from host:port or a URL. Raises ValueError."""
    return _address(re.sub(r"^[A-Za-z+]+://", "", text), REDIS_PORT)


def is_address(text: str) -> bool:
    """Whether the text is exactly host:port, so that it adds nothing else to a URL, such as a login or an option."""
    if "%" in text and not text.startswith("["):  # only an IPv6 address has a zone, and redis-py decodes escapes
        return False
    try:
        return _address(text, REDIS_PORT).lower() == text.lower()
    except ValueError:
        return False


def _address(host_and_port: str, default_port: int) -> str:
    try:
        parts = urlsplit(f"//{host_and_port}")
        host, port = parts.hostname, parts.port
    except ValueError:
        host, port = None, None
    if not host or port == 0:
        # Without its @host, user:password stands here.
        shown = re.sub(r"^([^:\[]*):(?!\d{0,5}$).*", r"\1:***", host_and_port)
        raise ValueError(f"{shown!r} is not host:port")
    try:
        host.encode("idna")
    except UnicodeError:
        raise ValueError(f"{host!r} is not the name of a host") from None
    return join(host, port or default_port)


def join(host: str, port: int | str) -> str:
    """An address in the form that this module uses. IPv6 hosts are in brackets."""
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def split(address: str) -> tuple[str, int]:
    host, _, port = address.rpartition(":")
    return host.strip("[]"), int(port)


def without_password(text: str) -> str:
    """The URL without its password, so that it can be shown. It need not be valid."""
    shown = re.sub(r"(?i)(password=)[^&]*", r"\1***", text)
    return _PASSWORD.sub(r"\1:***@", shown)
