"""Runs Celery's own tests of tasks, inspection and canvas on a cluster: `make celery-test`.

They are fetched from the package index. Only these three files run, because others name hosts that are not ours.
"""

import os
import subprocess
import sys
import tarfile
import tempfile
from contextlib import ExitStack
from importlib.metadata import version
from pathlib import Path

import click

from tests.celery.workers import url_of
from tests.harness.support import ROOT, cluster, redis_server

FILES = ("tasks", "inspect", "canvas")


def fetched() -> Path:
    """The folder with the tests of the installed release, without its copy of Celery."""
    name = f"celery-{version('celery')}"
    folder = ROOT / "build" / "celery-tests"
    if not (folder / name).exists():
        pip = [sys.executable, "-m", "pip", "download", "-qq", "--no-deps", "--no-binary", "celery", "-d", folder]
        subprocess.run([*pip, name.replace("-", "==")], check=True)
        with tarfile.open(folder / f"{name}.tar.gz") as sdist:
            wanted = [one for one in sdist if one.name.startswith((f"{name}/t/", f"{name}/pyproject.toml"))]
            sdist.extractall(folder, wanted, filter="data")
    return folder / name


@click.command()
@click.argument("files", nargs=-1, type=click.Choice(FILES))
@click.option("--on-redis", is_flag=True, help="Use Redis as broker and backend, for a comparison.")
@click.option("-k", "words", default="", help="Only the tests with these words in their names.")
def main(files: tuple[str, ...], on_redis: bool, words: str) -> None:
    suite = fetched()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        notes = stack.enter_context(redis_server(folder / "notes"))  # where their tasks leave notes
        broker = backend = notes.url
        if not on_redis:
            store = stack.enter_context(redis_server(folder / "store"))
            broker = url_of(stack.enter_context(cluster(folder, store.url)))
            backend = f"redis-like+{broker}"
        env = {
            **os.environ,
            "TEST_BROKER": broker,
            "TEST_BACKEND": backend,
            "REDIS_HOST": "127.0.0.1",
            "REDIS_PORT": str(notes.port),
            "WORKER_LOGLEVEL": "INFO",
            "PYTHONPATH": str(ROOT),
        }
        command = [
            *(sys.executable, "-m", "pytest", "-v", "--tb=short", "--show-capture=no", "-rfER", "-k", words),
            *("-p", "tests.celery.their_plugin", "-p", "celery.contrib.pytest", "-p", "no:simpul"),
            *("-p", "no:schemathesis", "-p", "no:cacheprovider", "--timeout", "300"),
            *(f"t/integration/test_{one}.py" for one in files or FILES),
        ]
        sys.exit(subprocess.run(command, cwd=suite, env=env, check=False).returncode)


main()
