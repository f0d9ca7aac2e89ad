"""A throw-away PostgreSQL, whose user `postgres` needs no password, and a PgBouncer for it."""

import os
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.harness.suite.quick_suite import patient
from tests.harness.support import free_port, wait_until


def find_initdb() -> str | Path | None:
    return shutil.which("initdb") or next(Path("/usr/lib/postgresql").glob("*/bin/initdb"), None)


@contextmanager
@patient
def postgres_server() -> Iterator[int]:
    """Yields its port."""
    initdb = find_initdb()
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


@contextmanager
@patient
def pgbouncer(server_port: int) -> Iterator[int]:
    """Yields its port. Consecutive transactions of a client get different server connections."""
    program = shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")
    if program is None:
        pytest.skip("no PgBouncer on this machine")
    port = free_port()
    with TemporaryDirectory() as folder:
        (config := Path(folder, "pgbouncer.ini")).write_text(
            f"[databases]\n* = host=127.0.0.1 port={server_port} user=postgres\n"
            f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\nauth_type = any\n"
            "pool_mode = transaction\nserver_round_robin = 1\nmin_pool_size = 2\nserver_login_retry = 1\n"
        )
        with serving([program, "-q", *(["-u", "postgres"] if os.getuid() == 0 else []), str(config)], port):
            yield port


@contextmanager
def serving(command: list[str], port: int) -> Iterator[None]:
    def listens() -> bool:
        assert process.poll() is None, f"{command[0]} has exited"
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with subprocess.Popen(command) as process:
        try:
            wait_until(listens, f"{command[0]} to listen")
            yield
        finally:
            process.kill()
