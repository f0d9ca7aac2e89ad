"""A real nginx in front of nodes, with the configuration of the manual."""

import http.client
import json
import shutil
import ssl
import subprocess
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from tests.harness.manual_pages import page
from tests.harness.network.certificates import self_signed_certificate
from tests.harness.support import DEADLINE_S, NodeProcess, free_port, wait_until

HOST = "simpul.example.org"
CONF = next(block.text for block in page("docs/operate/secure.md").blocks if "proxy_pass" in block.text)
ALICE = {"Authorization": "Basic YWxpY2U6c2VjcmV0"}


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]
    body: bytes

    @property
    def is_of_the_node(self) -> bool:
        """An error page of nginx is HTML."""
        return "html" not in self.headers["Content-Type"]


class Proxy(NamedTuple):
    port: int
    node: NodeProcess
    authority: Path

    @property
    def url(self) -> str:
        return f"https://alice:secret@127.0.0.1:{self.port}"

    def connect(self) -> http.client.HTTPSConnection:
        context = ssl._create_unverified_context()  # noqa: S323
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=DEADLINE_S, context=context)

    def ask(self, method: str, path: str, body: Any = None, **headers: str) -> Reply:
        connection = self.connect()
        try:
            data = body if isinstance(body, bytes | None) else json.dumps(body).encode()
            connection.request(method, path, data, {"Host": HOST, **ALICE, **headers})
            answer = connection.getresponse()
            return Reply(answer.status, dict(answer.getheaders()), answer.read())
        finally:
            connection.close()


@contextmanager
def nginx_before(node: NodeProcess, folder: Path, ports: Sequence[int], conf: str = CONF) -> Iterator[Proxy]:
    """`ports` are those of the three upstreams. The first request goes to the first."""
    port = free_port()
    key, crt = self_signed_certificate(folder)
    (folder / "users").write_text("alice:{PLAIN}secret\n")
    conf = conf.replace("listen 443", f"listen 127.0.0.1:{port}")
    for number, upstream in enumerate(ports, 1):
        conf = conf.replace(f"10.0.0.{number}:8001", f"127.0.0.1:{upstream}")
    assert "10.0.0." not in conf
    for shown, real in {"simpul.crt": crt, "simpul.key": key, "simpul.users": folder / "users"}.items():
        conf = conf.replace(f"/etc/nginx/{shown}", str(real))
    made = Proxy(port, node, crt)
    with running_nginx(folder, conf, lambda: made.ask("GET", "/").status == 404):
        yield made


@contextmanager
def running_nginx(folder: Path, conf: str, is_ready: Callable[[], bool]) -> Iterator[None]:
    """`conf` is the content of the block `http`. `is_ready` may raise OSError until nginx listens."""
    nginx = shutil.which("nginx") or shutil.which("/usr/sbin/nginx")
    if nginx is None:
        pytest.skip("no nginx on this machine (Debian: nginx-light)")
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    own = "".join(f"{kind}_temp_path {folder}/{kind};\n" for kind in kinds)
    (folder / "nginx.conf").write_text(
        f"daemon off; user root; pid {folder}/pid; error_log {folder}/error.log;\n"
        f"events {{}}\nhttp {{\naccess_log off;\n{own}{conf}}}\n"
    )
    running = subprocess.Popen([nginx, "-p", str(folder), "-c", str(folder / "nginx.conf")])

    def responds() -> bool:
        assert running.poll() is None, (folder / "error.log").read_text()
        try:
            return is_ready()
        except OSError:
            return False

    try:
        wait_until(responds, "nginx")
        yield
    finally:
        running.terminate()
        running.wait()
