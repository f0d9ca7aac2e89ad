"""The URL of a cluster in Celery's settings: simpul[s]://[:KEY@]HOST:PORT,HOST:PORT[/PREFIX][?tls=FILE]."""

from __future__ import annotations

import ssl
from functools import cache
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote

from celery.exceptions import ImproperlyConfigured

from simpul import Simpul
from simpul.celery.background import is_on_second_loop
from simpul.celery.url_parts import split_url, with_key

_EXAMPLE = "simpul://n1:8001,n2:8002"
_PORT = 8001


class Address(NamedTuple):
    nodes: tuple[str, ...]
    """Empty for those that the client finds by itself, as in SIMPUL_URL."""
    key: str | None
    tls: str | ssl.SSLContext | None
    prefix: str
    """The beginning of the names of all topics and keys."""


def address_of(url: str, *, key: str | None = None, tls: object = None) -> Address:
    """`key` and `tls` come from other settings, and count if the URL has none. Raises ImproperlyConfigured.

    What one of several URLs sets applies to all nodes, so that none gets the key without TLS.
    """
    hosts: list[str] = []
    settings: dict[str, str] = {}
    for scheme, login, rest in split_url(url):
        if scheme.lower() not in ("simpul", "simpuls", ""):
            raise ImproperlyConfigured(f"{with_key(url, '**')} is not the URL of a cluster, as {_EXAMPLE}")
        place, _, query = rest.partition("?")
        authority, _, path = place.partition("/")
        options = dict(parse_qsl(query, keep_blank_values=True))
        if unknown := sorted(options.keys() - {"tls"}):
            raise ImproperlyConfigured(
                f"A simpul:// URL takes only the option tls=FILE. Leave out {', '.join(unknown)}."
            )
        hosts += filter(None, map(str.strip, authority.split(",")))
        if "," in path:
            raise _nodes_in_prefix(scheme or "simpul", authority, path)
        secure = "https" if scheme.lower() == "simpuls" else ""
        found = {**options, "key": _key_in(login), "prefix": unquote(path).strip("/"), "protocol": secure}
        for name, value in found.items():
            if value and settings.setdefault(name, value) != value:
                raise ImproperlyConfigured(f"The URLs differ in their {name}. Name all nodes in one, as {_EXAMPLE}")
    tls = settings.get("tls") or tls
    protocol = settings.get("protocol", "https" if tls else "http")
    return Address(
        nodes=tuple(f"{protocol}://{_with_port(host)}" for host in hosts),
        key=settings.get("key") or key,
        tls=_authority(tls),
        prefix=f"{settings.get('prefix', 'celery')}:",
    )


def _nodes_in_prefix(scheme: str, authority: str, path: str) -> ImproperlyConfigured:
    """The error also shows how to keep the prefix, because tasks and results may be stored under it."""
    prefix = path.strip("/")
    first, *others = prefix.split(",")
    hosts = ",".join([authority, *filter(None, (other.strip().partition("/")[0] for other in others))])
    corrected = f"{scheme}://{hosts}/{first.strip('/')}".rstrip("/")
    return ImproperlyConfigured(
        f"In the simpul:// URL, all of {prefix!r} would be the prefix, so no node in it would be used. Name the nodes "
        f"before the prefix: {corrected}. To keep the tasks and results that are stored under the whole prefix, use "
        f"{scheme}://{hosts}/{prefix.replace(',', '%2C')}"
    )


def _key_in(login: str) -> str:
    """The key belongs in the place of the password, where Celery hides it. That of the user is accepted, too."""
    user, _, password = login.partition(":")
    key = unquote(password or user)
    if key and "simpul_" not in key:
        raise ImproperlyConfigured(
            "The password in a simpul:// URL is not an API key: those begin with simpul_. "
            "Leave out that of Redis or RabbitMQ, or make a key with `simpul keys create`."
        )
    return key


def client_at(address: Address, *, fail_fast: bool = False) -> Simpul:
    """Celery makes connections and backends for each thread. They share a client, which knows the failed nodes."""
    return _shared_client(address, is_on_second_loop(), fail_fast)


@cache
def _shared_client(address: Address, on_second_loop: bool, fail_fast: bool) -> Simpul:
    if fail_fast:
        return _shared_client(address, on_second_loop, False).with_fail_fast()
    return Simpul(address.nodes or None, key=address.key, tls=address.tls)


def _with_port(host: str) -> str:
    return host if ":" in host.rpartition("]")[2] else f"{host}:{_PORT}"


def _authority(tls: object) -> str | ssl.SSLContext | None:
    """Takes the forms of `broker_use_ssl`, too. Certificates are always verified."""
    if isinstance(tls, dict):
        tls = tls.get("ca_certs") or tls.get("ssl_ca_certs")
    if not tls or tls is True:
        return None
    return tls if isinstance(tls, ssl.SSLContext) else str(tls)
