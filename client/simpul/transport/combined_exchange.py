"""The retry policy for a request that combines several calls. `combined-exchange.ts` has the same rules.

Its calls may be sent separately only if no attempt has stored them or ever will. Otherwise the whole request is retried
with its id. Under another id, a put could overwrite a newer value, and a rate limit would count twice.
"""

from __future__ import annotations

from simpul.transport.call import Reply
from simpul.transport.retry_policy import Exchange
from simpul.transport.verdict import is_denial, refusal_of

_CONTENT_ERRORS = frozenset({"body_not_json", "field_invalid"})
"""Errors about the request's content. Every attempt gets them, so no earlier attempt can have stored the calls.

`body_too_large` is not among them, because each node has its own limit. Nor is `scope_missing`, because the API key may
have lost the scope since an earlier attempt.
"""


class NothingStored(Exception):
    """The request was refused or the call was skipped, and no attempt has stored anything for it."""

    def __init__(self, spent_s: float) -> None:
        super().__init__(spent_s)
        self.spent_s = spent_s
        """How many seconds of the timeout are used."""


def _code_if_refused(status: int, body: bytes) -> str | None:
    """Returns the error code if this attempt certainly changed nothing, or else None. A gateway's denial gives ""."""
    refusal = refusal_of(status, body) if status >= 400 else None
    if refusal is not None and "retry" in refusal.fields:  # a gateway's timeout may have a `code`, too
        return None if refusal.retry == "same-id" else refusal.code
    return "" if is_denial(status) else None  # a gateway may check bodies against the API document


class CombinedExchange(Exchange):
    def on_response(self, status: int, retry_after: str | None, body: bytes) -> Reply | None:
        """Like `Exchange.on_response`, but raises NothingStored if the calls can safely be sent separately."""
        code = _code_if_refused(status, body)
        if code is not None and (not self._may_have_executed or code in _CONTENT_ERRORS):
            raise self.nothing_stored()
        return super().on_response(status, retry_after, body)

    def nothing_stored(self) -> NothingStored:
        return NothingStored(self._timeout_s - self._left_s)
