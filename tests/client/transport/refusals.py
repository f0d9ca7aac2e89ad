"""Imaginary nodes and their error responses, for tests of the retry policy without a server."""

import msgspec
from simpul.errors import BY_CODE
from simpul.transport.call import Reply
from simpul.transport.retry_policy import Exchange

URLS = ("http://n1", "http://n2", "http://n3")


def refuse(one: Exchange, code: str, retry_after: str = "") -> Reply | None:
    kind = BY_CODE[code]
    body = msgspec.json.encode({"code": code, "retry": kind.retry, "detail": f"it is {code}."})
    return one.on_response(kind.status, retry_after or None, body)
