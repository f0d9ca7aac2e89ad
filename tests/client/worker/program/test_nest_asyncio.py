"""`simpul worker` with a program that applies nest_asyncio, and uses its event loop before and after the worker."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from simpul import JobFailed, Simpul

from tests.harness.support import DEADLINE_S

PROGRAM = """
import asyncio, atexit, os, socket, sys
import nest_asyncio
from simpul import AsyncSimpul

nest_asyncio.apply()
sp = AsyncSimpul(timeout=60)
topic = sp.topic(os.environ["TOPIC"], max_deliveries=1)
own_end, other_end = socket.socketpair()
reader, writer = asyncio.run(asyncio.open_connection(sock=own_end))

@sp.task(topic)
async def echo(text):
    other_end.send(text.encode())
    return (await reader.read(100)).decode()

@sp.task(topic)
async def exit_in_gather():
    async def leave():
        sys.exit(3)
    await asyncio.gather(leave())

atexit.register(lambda: print(asyncio.run(echo("at exit"))))
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.version_info >= (3, 14), reason="nest_asyncio does not support Python 3.14")
@pytest.mark.parametrize("children", [0, 1])
def test_connection_opened_at_import_works_in_jobs_and_exit_handlers(
    sp: Simpul, urls: list[str], name: Callable[[], str], tmp_path: Path, children: int
) -> None:
    (tmp_path / "shop.py").write_text(PROGRAM)
    topic = name()
    env = os.environ | {"TOPIC": topic, "SIMPUL_URL": urls[0]}
    command = [sys.executable, "-m", "simpul", "worker", "shop", *["--processes=1"] * children]
    with subprocess.Popen(command, cwd=tmp_path, env=env, stdout=subprocess.PIPE, text=True) as worker:
        try:
            assert sp.enqueue(topic, "echo", ["hello"], keep=600).result(DEADLINE_S) == "hello"
            with pytest.raises(JobFailed, match="SystemExit: 3"):
                sp.enqueue(topic, "exit_in_gather", keep=600).result(DEADLINE_S)
            worker.terminate()
            assert worker.communicate(timeout=DEADLINE_S)[0] == "at exit\n" * (1 + children)
        finally:
            worker.kill()
