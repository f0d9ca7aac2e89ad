"""Fields that the steps of a roll-out share."""

from typing import Literal

import msgspec

from simpul_server.cluster.fields import DECISION_ERRORS
from simpul_server.error_registry import (
    ScriptSetMoved,
    ScriptSetNotLoaded,
    ScriptSetObsolete,
    ScriptSetStrandsData,
    ScriptSetUnknown,
)

ACTIVATION_ERRORS = (
    *DECISION_ERRORS,
    ScriptSetUnknown,
    ScriptSetNotLoaded,
    ScriptSetObsolete,
    ScriptSetStrandsData,
    ScriptSetMoved,
)


class ScriptSetNamed(msgspec.Struct):
    """The change to a script set is committed."""

    ok: Literal[True]
    """Always true."""
    version: str
    """Version of the set."""


DECIDED_EXAMPLE = ScriptSetNamed(True, "3f0c9a1b2d4e")
