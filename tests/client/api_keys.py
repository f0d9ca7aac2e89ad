"""Creates API keys with limited scopes."""

from simpul_server.access.credential import Credential
from tests.harness.support import NodeProcess


def create_key(node: NodeProcess, *scopes: str) -> Credential:
    key = Credential.make()
    node.ok("/access/create-key", digest=key.digest.hex(), name=key.key_id, allow=scopes)
    return key
