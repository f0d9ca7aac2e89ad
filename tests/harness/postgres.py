"""A throw-away PostgreSQL, whose user `postgres` needs no password."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.harness.quick_suite import patient
from tests.harness.support import free_port


@contextmanager
@patient
def postgres_server() -> Iterator[int]:
    """Yields its port."""
    initdb = shutil.which("initdb") or next(Path("/usr/lib/postgresql").glob("*/bin/initdb"), None)
    if initdb is None:
        pytest.skip("no PostgreSQL on this machine")
    user, port = "postgres" if os.getuid() == 0 else None, free_port()  # it refuses to run as root
    with TemporaryDirectory() as folder:
        if user:
            shutil.chown(folder, user)
        run = partial(subprocess.run, user=user, cwd=folder, stdout=subprocess.DEVNULL, check=True)
        run([initdb, "-N", "-A", "trust", "-U", "postgres", folder])
        pg_ctl = [Path(initdb).with_name("pg_ctl"), "-D", folder, "-o", f"-p {port} -k {folder}", "-m", "immediate"]
        run([*pg_ctl, "start"])
        try:
            yield port
        finally:
            run([*pg_ctl, "stop"])
