"""A node of `simpul up`: `simpul node`, with the packed script set on its standard input.

`simpul up` builds the scripts once for all its nodes, while they import their modules. If it has started Redis,
the first argument is the run id of the process that has the data. The second is that of its predecessor after a clean
stop, and otherwise empty.
"""

import sys
from importlib import import_module

from simpul_server.cli.startup import node
from simpul_server.decisions.generations import clean_restart
from simpul_server.decisions.leader.group import only_copy
from simpul_server.runtime import expected_outage
from simpul_server.runtime.garbage_collection import permanent_objects
from simpul_server.store.lua_build import bundle

if __name__ == "__main__":
    with permanent_objects():
        import_module("simpul_server.node")
    bundle.use_prebuilt(sys.stdin.buffer.read())
    if sys.argv[1:]:
        started_run_id, stopped_run_id = sys.argv[1:]
        expected_outage.begin()  # until the node first uses Redis
        only_copy.declare(started_run_id)
        if stopped_run_id:
            clean_restart.declare(stopped_run_id, started_run_id)
    node(args=[])
