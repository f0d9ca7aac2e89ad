"""The options of REDIS_URL. People copy them from other programs. Each works in its usual spellings or is refused."""

import ssl
from collections.abc import Callable, Iterable

from simpul.common.arguments.spelling import nearest

_YES, _NO = ("1", "t", "true", "y", "yes", "on"), ("0", "f", "false", "n", "no", "off")

_OF_OTHER_CLIENTS = frozenset(
    (
        *("decode_responses", "encoding", "encoding_errors", "health_check_interval", "legacy_responses", "lib_name"),
        *("lib_version", "max_connections", "protocol", "retry_on_error", "retry_on_timeout", "socket_connect_timeout"),
        *("socket_read_size", "socket_timeout", "timeout"),
    )
)
"""These tune redis-py for another program that shares the URL. A node has its own settings, and ignores them."""


def _flag(text: str) -> str:
    if text.lower() not in (*_YES, *_NO):
        raise ValueError("is neither true nor false")
    return "true" if text.lower() in _YES else "false"


def _number(text: str) -> str:
    if not (text.isascii() and text.isdecimal()):
        raise ValueError("is not a number")
    return str(int(text))


def _verification(text: str) -> str:
    for mode in ssl.VerifyMode:
        name = mode.name.lower().removeprefix("cert_")
        if text.lower().removeprefix("ssl.").removeprefix("cert_") in (name, str(mode.value)):
            return name
    raise ValueError("is not one of none, optional and required")


def _tls_version(text: str) -> str:
    for version in ssl.TLSVersion:
        if text.replace(".", "_") in (version.name, version.name.removeprefix("TLSv"), str(version.value)):
            return str(version.value)
    raise ValueError("is not a version of TLS, such as TLSv1.2")


def _verify_flags(text: str) -> str:
    if not all(name.strip() in ssl.VerifyFlags.__members__ for name in text.strip("[]").split(",")):
        raise ValueError("is not a list of flags such as VERIFY_X509_STRICT")
    return text


def _taken_by_openssl(give: Callable[[ssl.SSLContext, str], None]) -> Callable[[str], str]:
    def check(text: str) -> str:
        try:
            give(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), text)
        except (ssl.SSLError, TypeError, ValueError):
            raise ValueError("is not accepted by OpenSSL") from None
        return text

    return check


OPTIONS: dict[str, Callable[[str], str]] = {
    **dict.fromkeys(("username", "password", "password_file", "client_name", "host", "path"), str),
    **dict.fromkeys(("sentinel_username", "sentinel_password", "sentinel_password_file"), str),
    **dict.fromkeys(("ssl_ca_certs", "ssl_ca_path", "ssl_certfile", "ssl_keyfile", "ssl_password"), str),
    **dict.fromkeys(("db", "port"), _number),
    **dict.fromkeys(("ssl", "tls", "ssl_check_hostname", "socket_keepalive"), _flag),
    **dict.fromkeys(("ssl_include_verify_flags", "ssl_exclude_verify_flags"), _verify_flags),
    "ssl_cert_reqs": _verification,
    "ssl_min_version": _tls_version,
    "ssl_ciphers": _taken_by_openssl(ssl.SSLContext.set_ciphers),
    "ssl_ca_data": _taken_by_openssl(lambda context, text: context.load_verify_locations(cadata=text)),
}
"""Each with a function that returns the spelling of redis-py, or raises ValueError."""


def understood(given: Iterable[tuple[str, str]], *, is_tls: bool) -> tuple[bool, dict[str, str]]:
    """Whether to use TLS, and the other options as redis-py takes them. `is_tls`: whether the scheme asks for TLS.

    Raises ValueError, whose message has no value in it.
    """
    options: dict[str, str] = {}
    for name, value in given:
        if name not in _OF_OTHER_CLIENTS:
            options.setdefault(name, _value(name, value))
    choices = {options.pop(name) == "true" for name in ("ssl", "tls") if name in options} | (
        {True} if is_tls else set()
    )
    if len(choices) > 1:
        raise ValueError("it asks both for TLS and for none")
    is_tls = True in choices
    if not is_tls and (name := next((name for name in options if name.startswith("ssl_")), "")):
        raise ValueError(f"{name} needs TLS: begin the URL with rediss")
    if "ssl_keyfile" in options and "ssl_certfile" not in options:
        raise ValueError("ssl_keyfile needs ssl_certfile")
    return is_tls, options


def _value(name: str, text: str) -> str:
    if name not in OPTIONS:
        similar = nearest(name, (*OPTIONS, *sorted(_OF_OTHER_CLIENTS)))
        raise ValueError(f"there is no option {name!r}" + (f", but there is {similar}" if similar else ""))
    try:
        if "\0" in text and "password" not in name:
            raise ValueError("has a NUL in it")
        return OPTIONS[name](text)
    except ValueError as error:
        raise ValueError(f"{name} {error}") from None
