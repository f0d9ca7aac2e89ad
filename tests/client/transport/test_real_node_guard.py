"""The guard against requests to real nodes, in a program that neither pytest nor Django runs."""

import os
import subprocess
import sys

from simpul.transport.real_node_guard import GUARD

PROGRAM = """
import os, sys
from simpul import Simpul

os.environ[sys.argv[1]] = "1"
Simpul(sys.argv[2]).get("a")
"""


def test_the_variable_may_be_set_after_the_import(urls: list[str]) -> None:
    environment = {name: value for name, value in os.environ.items() if name != GUARD}
    command = [sys.executable, "-c", PROGRAM, GUARD, urls[0]]
    done = subprocess.run(command, env=environment, stderr=subprocess.PIPE, text=True, check=False)
    assert f"Nothing was sent to {urls[0]}" in done.stderr
