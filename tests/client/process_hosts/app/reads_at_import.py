"""An application that reads one value at import, and one in each request. It responds with the threads of both."""

import json
import threading

from simpul import Simpul
from simpul.transport import nodes

nodes.FIRST_REFRESH_S = 0  # as after a slow import
sp = Simpul(timeout=60)


def threads_started_by_a_read():
    names, start = [], threading.Thread.start
    threading.Thread.start = lambda thread: (names.append(thread.name), start(thread))
    sp.get("feature-flags")
    threading.Thread.start = start
    return names


at_import = threads_started_by_a_read()


def application(environ, start_response):
    start_response("200 OK", [])
    return [json.dumps([at_import, threads_started_by_a_read()]).encode()]
