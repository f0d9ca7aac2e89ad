"""Copies keep_overwritten.sh into docker/replicas.yml, so that a container of Redis needs no file of the checkout."""

import re

from simpul_server.cli.host.redis_setup import KEEP_SCRIPT
from tools.generate import ROOT

_OVERLAY = "docker/replicas.yml"
_BLOCK = re.compile(r"(?m)(?<=^x-keep-overwritten: &keep-overwritten \|\n)(?:  .*\n)*")


def _overlay() -> str:
    lines = KEEP_SCRIPT.read_text(encoding="utf-8").replace("$", "$$").splitlines()
    code = "".join(f"  {line}\n" for line in lines if line and not line.startswith("#"))
    return _BLOCK.sub(lambda _: code, (ROOT / _OVERLAY).read_text(encoding="utf-8"))


FILES = {_OVERLAY: _overlay}
