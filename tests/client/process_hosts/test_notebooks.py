"""A cell that defines a task or a worker runs a second time."""

import os
import subprocess
import sys

import pytest

from tests.harness.support import DEADLINE_S

DECORATORS = [
    "sp.task('t', name='work', concurrency={})",
    "sp.fallback_task('t', concurrency={})",
    "sp.topic('t').worker(concurrency={})",
]
IN_IPYTHON = """
import sys
from IPython import InteractiveShell
for cell in sys.stdin.read().split("\\n\\n"):
    InteractiveShell.instance().run_cell(cell).raise_error()
"""


def define(client, decorator, *, function="work", module="__main__", concurrency=1):
    keyword = "async def" if type(client).__name__ == "AsyncSimpul" else "def"
    cell = f"@{decorator.format(concurrency)}\n{keyword} {function}(_): pass"
    exec(cell, {"sp": client, "__name__": module})  # noqa: S102


@pytest.mark.parametrize("decorator", DECORATORS)
async def test_only_the_same_function_in_an_interactive_program_is_replaced(client, decorator, monkeypatch):
    monkeypatch.setattr(client, "_workers", [])
    define(client, decorator, concurrency=8)
    with pytest.raises(ValueError, match="t has"):
        define(client, decorator)
    monkeypatch.setattr(sys, "ps1", ">>> ", raising=False)
    for other in ({"function": "other"}, {"module": "other"}):
        with pytest.raises(ValueError, match="t has"):
            define(client, decorator, **other)
    define(client, decorator, concurrency=2)
    assert [worker.options.concurrency for worker in client._workers] == [2]


@pytest.mark.slow
@pytest.mark.parametrize("shell", [["-i"], ["-c", IN_IPYTHON]], ids=["repl", "ipython"])
def test_job_runs_the_latest_definition_of_its_task(shell, urls, name, tmp_path):
    definition = f"@sp.task('{name()}', keep=600)\ndef work(): return"
    cells = [
        f"from simpul import Simpul; sp = Simpul({urls}, timeout=60)",
        f"{definition} 'old'",
        f"{definition} 'new'",
        "with sp.running_workers(): print(work.enqueue().result(wait=60))",
    ]
    env = {**os.environ, "IPYTHONDIR": str(tmp_path), "HOME": str(tmp_path)}
    typed = "\n\n".join(cells) + "\n\n"
    assert (
        subprocess.check_output([sys.executable, *shell], input=typed, env=env, text=True, timeout=DEADLINE_S)
        == "new\n"
    )
