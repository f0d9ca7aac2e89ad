"""Script sets that do not fit into the log in the form with whole sources."""

import random
from base64 import b64encode

from simpul_server.store.lua_build import bundle


def incompressible_comment(packed_bytes):
    return f"-- {b64encode(random.Random(0).randbytes(packed_bytes)).decode()}\n"


def grown_set(packed_bytes):
    """The shipped set, with a comment that adds about this much to its packed size."""
    shipped = bundle.shipped()
    grown = shipped.scripts["cache.put"].with_prelude(incompressible_comment(packed_bytes))
    return bundle._set_of(shipped.scripts | {grown.name: grown}, shipped.layout, shipped.reads)
