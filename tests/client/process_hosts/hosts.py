"""The servers and pools that host a program, each with two workers."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import sysconfig
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import pytest
import simpul.celery
from celery import Celery

from tests.harness.support import free_port
from tests.typescript import package

APP = Path(__file__).with_name("app")
CLIENT = Path(simpul.__file__).parents[1]


class Host:
    """A program that gives work to its workers, and replaces them, by itself."""

    def __init__(self, *command):
        self.command = command

    @contextmanager
    def running(self, folder, **variables):
        self.port = free_port()
        self.log = folder / "host.log"
        self.variables = variables
        paths = [folder, APP, CLIENT, sysconfig.get_path("purelib")]
        env = {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, paths)), **variables}
        command = [str(part).replace("PORT", str(self.port)) for part in self.command]
        with ExitStack() as self.stack, self.log.open("w") as log:
            self.process = subprocess.Popen(
                command, cwd=folder, env=env, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
            )
            try:
                yield self
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(self.process.pid, signal.SIGKILL)
                self.process.wait()
                print(self.log.read_text())

    def offer_work(self):
        """Makes some worker call the application."""

    def replace(self, workers):
        """Makes the host start new workers in place of these."""


class Supervisor(Host):
    def replace(self, workers):
        for worker in workers:
            os.kill(int(worker), signal.SIGKILL)


class WebServer(Supervisor):
    def offer_work(self):
        with suppress(ConnectionError, TimeoutError):  # it is still starting
            connection = self.stack.enter_context(socket.create_connection(("127.0.0.1", self.port), timeout=1))
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")


class Granian(WebServer):
    def replace(self, workers):
        self.process.send_signal(signal.SIGHUP)


class CeleryWorker(Supervisor):
    def offer_work(self):
        with Celery(broker=self.variables["PROBE_BROKER"], set_as_current=False) as app:
            app.send_task("probe")


def newest_uwsgi(*options):
    return _uwsgi([sys.executable, "-c", "import pyuwsgi; pyuwsgi.run()"], options)


def debian_uwsgi(*options):
    """It embeds the system's Python, which must be able to load the packages of this environment."""
    program = f"uwsgi_python3{sys.version_info.minor}"
    if not shutil.which(program):
        pytest.skip(f"there is no {program} (Debian: apt-get install uwsgi-plugin-python3)")
    return _uwsgi([program], options)


def _uwsgi(program, options):
    return WebServer(*program, "--master", "--http-socket=127.0.0.1:PORT", "--processes=2", "--module=probe", *options)


def _gunicorn(*options):
    return WebServer(sys.executable, "-m", "gunicorn", "--preload", "-w2", "-b127.0.0.1:PORT", *options, "probe")


def _node(module):
    package.built()
    return Host("node", APP / "probe.mjs", module)


def _multiprocessing(start_method):
    return Host(sys.executable, APP / "in_multiprocessing.py", start_method)


HOSTS = {
    "uwsgi-debian": lambda: debian_uwsgi("--enable-threads"),
    "uwsgi-newest": newest_uwsgi,
    "gunicorn-sync": _gunicorn,
    "gunicorn-threads": lambda: _gunicorn("--threads=4"),
    "gunicorn-gevent": lambda: _gunicorn("--worker-class=gevent"),
    "granian": lambda: Granian(sys.executable, APP / "in_granian.py", "PORT"),
    "celery-prefork": lambda: CeleryWorker(sys.executable, "-m", "celery", "-A", "in_celery", "worker", "-c2"),
    "multiprocessing-fork": lambda: _multiprocessing("fork"),
    "multiprocessing-forkserver": lambda: _multiprocessing("forkserver"),
    "multiprocessing-spawn": lambda: _multiprocessing("spawn"),
    "node-cluster": lambda: _node("cluster"),
    "node-worker_threads": lambda: _node("worker_threads"),
}
