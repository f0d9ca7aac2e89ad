"""HAProxy in front of the Redis servers, with the configuration of the manual."""

import os
import re
import shutil
import subprocess
from pathlib import Path

from tests.harness.support import ROOT

_PAGE = ROOT / "docs" / "operate" / "one-address.md"


def program():
    return shutil.which("haproxy") or shutil.which("haproxy", path="/usr/sbin")


def start(folder: Path, host: str, env: dict[str, str], servers: list[str], balance: str, *, idle_s: int) -> None:
    """The process ends with the process namespace."""
    assert program(), "HAProxy is not installed (Debian: apt-get install haproxy)"
    (text,) = re.findall(r"```text\n(defaults\n.*?)```", _PAGE.read_text(), re.DOTALL)
    text = text.replace("10.0.0.10:", f"{host}:").replace("roundrobin", balance)
    if idle_s:
        text = re.sub(r"(timeout (client|server)) \w+", rf"\1 {idle_s}s", text)
    for number, server in enumerate(servers, 1):
        text = text.replace(f"10.0.0.{number}:", f"{server}:")
    config = folder / "haproxy.cfg"
    config.write_text(text)
    with (folder / "haproxy.log").open("w") as log:
        subprocess.Popen([program(), "-db", "-n", "400", "-f", config], stdout=log, stderr=log, env=os.environ | env)
