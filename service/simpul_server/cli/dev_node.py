"""A node of `simpul up`: `simpul node`, with the packed script set on its standard input.

`simpul up` builds the scripts once for all its nodes, while they import their modules. After a clean restart of
Redis, the arguments are the run ids of the stopped and of the started process.
"""

import sys
from importlib import import_module

from simpul_server.cli.startup import node
from simpul_server.decisions.generations import clean_restart
from simpul_server.runtime.garbage_collection import permanent_objects
from simpul_server.store.lua_build import bundle

if __name__ == "__main__":
    with permanent_objects():
        import_module("simpul_server.node")
    bundle.use_prebuilt(sys.stdin.buffer.read())
    if run_ids := sys.argv[1:]:
        clean_restart.declare(*run_ids)
    node(args=[])
