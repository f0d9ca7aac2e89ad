"""GET /health and /livez: check that the process responds."""

from typing import Literal

import msgspec

from simpul_server.api.read import read
from simpul_server.api.scope import FOR_EVERYBODY
from simpul_server.settings.config import Config


class Health(msgspec.Struct):
    """The node responds."""

    ok: Literal[True]
    """Always true."""
    node: str
    """Name of the node."""


@read("/health", name="getHealth", needs=FOR_EVERYBODY, example=Health(True, "n1"), asks_redis=False, is_brief=True)
async def health(config: Config) -> Health:
    """Check that the node responds. This does not check Redis."""
    return Health(True, config.node_id)


@read("/livez", name="getLiveness", needs=FOR_EVERYBODY, example=Health(True, "n1"), asks_redis=False, is_brief=True)
async def livez(config: Config) -> Health:
    """Check that the process runs. Restart it if this fails."""
    return Health(True, config.node_id)
