"""Reads one sample from a node's GET /metrics."""

import re

from tests.harness.support import HttpNode


def metric(node: HttpNode, name: str) -> float:
    return float(re.findall(rf"^{re.escape(name)} (\S+)", node.get("/metrics").body.decode(), re.MULTILINE)[0])
