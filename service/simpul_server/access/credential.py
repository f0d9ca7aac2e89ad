"""The text of a key, as clients send it: `simpul_<id>_<secret>`. Only the client keeps the secret."""

from __future__ import annotations

import hmac
import re
from hashlib import sha256
from typing import NamedTuple

from simpul_server.api.scope import ROOT_ID, key_id_of
from simpul_server.runtime import system_calls

KEY_PREFIX = b"simpul_"
_SECRET_BYTES = 24
_FORM = re.compile(r"simpul_([0-9a-z]{1,32})_([0-9a-f]{48})")
_ROOT_PURPOSE = b"simpul root key"


class Credential(NamedTuple):
    key_id: str
    secret: str

    def __str__(self) -> str:
        return f"simpul_{self.key_id}_{self.secret}"

    @property
    def digest(self) -> bytes:
        """Digest that the cluster stores. The secret is random and long, so it cannot be found from the digest."""
        return sha256(self.secret.encode()).digest()

    @classmethod
    def make(cls) -> Credential:
        secret = system_calls.token(_SECRET_BYTES)
        return cls(key_id_of(sha256(secret.encode()).digest()), secret)

    @classmethod
    def parse(cls, text: str) -> Credential | None:
        found = _FORM.fullmatch(text)
        return cls(found[1], found[2]) if found else None

    @classmethod
    def root(cls, cluster_secret: str) -> Credential:
        """The root key, derived from the cluster's secret. Nobody can find the secret from this key. Nodes prove to
        each other that they know the secret."""
        return cls(ROOT_ID, hmac.digest(cluster_secret.encode(), _ROOT_PURPOSE, "sha256").hex()[: 2 * _SECRET_BYTES])


def credential_in(authorization: bytes) -> Credential | None:
    """The key in the header `Authorization`, or None."""
    scheme, _, text = authorization.decode("latin-1").partition(" ")
    return Credential.parse(text.strip()) if scheme.lower() == "bearer" else None
