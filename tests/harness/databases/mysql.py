"""A throw-away MariaDB or MySQL: whichever is first on the PATH as `mysqld`. Its user `root` needs no password."""

import getpass
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.harness.databases.postgres import serving
from tests.harness.suite.quick_suite import patient
from tests.harness.support import free_port


@contextmanager
@patient
def mysql_server() -> Iterator[int]:
    """Yields its port."""
    mysqld = shutil.which("mysqld") or shutil.which("mariadbd", path="/usr/sbin")
    if mysqld is None:
        pytest.skip("neither MariaDB nor MySQL on this machine")
    port = free_port()
    with TemporaryDirectory() as folder:
        command = [mysqld, "--no-defaults", f"--datadir={folder}", f"--user={getpass.getuser()}"]
        if Path(mysqld).resolve().name == "mariadbd":
            command += ["--skip-grant-tables", "--innodb-log-file-size=8M"]
        else:
            subprocess.run([*command, "--initialize-insecure"], check=True)
            command += ["--mysqlx=OFF"]
        command += [f"--port={port}", "--bind-address=127.0.0.1", f"--socket={folder}/socket"]
        command += ["--log-bin=binlog", "--server-id=1", "--sync-binlog=0"]
        with serving([*command, f"--pid-file={folder}/pid", "--innodb-flush-log-at-trx-commit=0"], port):
            yield port
