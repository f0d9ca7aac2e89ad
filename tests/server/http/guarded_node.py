"""API keys for a node that asks for them."""

from typing import Any

from simpul_server.access.credential import Credential
from tests.harness.support import NodeProcess

SECRET = "the-secret-of-this-cluster"
ROOT = str(Credential.root(SECRET))


def bearer(key: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {key}"}


class Guarded:
    """A node that asks for keys, and keys for it."""

    def __init__(self, node: NodeProcess) -> None:
        self.node = node
        self._keys: dict[tuple[str, ...], str] = {}

    def key(self, *scopes: str, **options: Any) -> str:
        """Return a key with these scopes, cached by its arguments."""
        if scopes not in self._keys or options:
            made = Credential.make()
            body = {"name": "test", "digest": made.digest.hex(), "allow": scopes, **options}
            assert self.node.post("/access/create-key", body, **bearer(ROOT)).status == 200
            self._keys[scopes] = str(made)
        return self._keys[scopes]
