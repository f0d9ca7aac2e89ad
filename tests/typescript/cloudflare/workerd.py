"""Runs a module on workerd, Cloudflare's runtime. It listens on loopback, and can connect to nothing else."""

import json
import socket
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.harness.suite.quick_suite import real_server
from tests.harness.support import call, free_port, wait_until
from tests.typescript.dependencies import installed
from tests.typescript.package import SOURCES, built, run

CONCURRENT_REQUESTS = 20
COMPATIBILITY_DATE = "2026-03-17"
"""The earliest at which workerd has all modules of Node that the client imports."""

_HERE = Path(__file__).parent
_CONFIG = """
using Workerd = import "/workerd/workerd.capnp";

const config :Workerd.Config = (
  services = [
    (name = "main", worker = (
      modules = [(name = "main", esModule = embed "bundle.mjs")],
      compatibilityDate = "{date}",
      compatibilityFlags = ["nodejs_compat"],
      bindings = [{bindings}],
    )),
    (name = "internet", network = (allow = ["local"], tlsOptions = (trustedCertificates = [{authorities}]))),
  ],
  sockets = [(name = "http", address = "127.0.0.1:{port}", http = (), service = "main")],
);
"""


@dataclass
class Workerd:
    url: str
    log: Path

    def run(self, scenario: str, **arguments: object) -> Any:
        """Runs a function of `scenarios.mjs` in one request, and returns its result."""
        response = call(f"{self.url}/{scenario}", "POST", arguments)
        assert response.status == 200, f"{response.body.decode()}\n{self.log.read_text()}"
        return response.json

    def run_concurrently(self, scenario: str, **arguments: object) -> list[Any]:
        """Runs it in 20 requests, which wait for each other before they begin. Each also gets its `index`."""

        def run_one(index: int) -> Any:
            return self.run(scenario, index=index, together=CONCURRENT_REQUESTS, **arguments)

        with ThreadPoolExecutor(CONCURRENT_REQUESTS) as threads:
            return list(threads.map(run_one, range(CONCURRENT_REQUESTS)))


@contextmanager
@real_server
def workerd(
    folder: Path, source: str | None = None, *, authority: Path | None = None, **variables: str
) -> Iterator[Workerd]:
    """Serves TypeScript `source`, by default `scenarios.mjs`. `authority` stands for a publicly trusted one."""
    # The package's own command would leave the runtime behind as a child process.
    binary = run("node", "-p", 'require("workerd").default', cwd=installed(_HERE)).strip()
    _bundle(folder, source or (_HERE / "scenarios.mjs").read_text())
    port = free_port()
    bindings = ", ".join(f'(name = "{name}", text = {json.dumps(value)})' for name, value in variables.items())
    authorities = json.dumps(authority.read_text()) if authority else ""
    config = _CONFIG.format(date=COMPATIBILITY_DATE, bindings=bindings, authorities=authorities, port=port)
    (folder / "config.capnp").write_text(config)
    log = folder / "workerd.log"
    with log.open("w") as output:
        command = [binary, "serve", "--verbose", "config.capnp"]
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=output)

    def is_listening() -> bool:
        assert process.poll() is None, log.read_text()
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    try:
        wait_until(is_listening, "workerd to listen")
        yield Workerd(f"http://127.0.0.1:{port}", log)
    finally:
        process.kill()
        process.wait()


def _bundle(folder: Path, source: str) -> None:
    """Resolves the package with Wrangler's conditions."""
    (folder / "node_modules").mkdir(parents=True)
    (folder / "node_modules/simpul").symlink_to(built())
    (folder / "main.ts").write_text(source)
    options = "--bundle", "--format=esm", "--conditions=workerd,worker,browser", "--external:node:*"
    run(SOURCES / "node_modules/.bin/esbuild", "main.ts", *options, "--outfile=bundle.mjs", cwd=folder)
