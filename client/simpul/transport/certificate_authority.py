"""The certificate authority that a client trusts."""

from __future__ import annotations

import os
import ssl

from simpul.common.saved_text import PEM_RULE

Authority = ssl.SSLContext | str | os.PathLike[str]
"""The path of a CA certificate file, or a configured SSL context."""


def context_of(tls: Authority | None) -> ssl.SSLContext | None:
    """The context for connections; None means the authorities that this machine trusts. Raises TypeError or
    ValueError.
    """
    if tls is None or isinstance(tls, ssl.SSLContext):
        return tls
    if not isinstance(tls, (str, os.PathLike)):
        raise TypeError(f"tls: {tls!r} is neither the file of a certificate authority nor an ssl.SSLContext")
    try:
        return ssl.create_default_context(cafile=tls)
    except OSError as error:
        reason = f"it holds no certificate. {PEM_RULE}" if isinstance(error, ssl.SSLError) else error.strerror
        raise ValueError(f"tls: {os.fspath(tls)} cannot be read: {reason}") from None


def portable(tls: Authority | None) -> ssl.SSLContext | str | None:
    """The same authority for later use, when the working directory may be another."""
    return tls if tls is None or isinstance(tls, ssl.SSLContext) else os.path.abspath(tls)
