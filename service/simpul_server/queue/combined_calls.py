"""The former name of `request_batcher`, which the simulator still imports."""

import sys

from simpul_server.queue import request_batcher

vars(request_batcher)["CombinedCalls"] = request_batcher.RequestBatcher
sys.modules[__name__] = request_batcher
