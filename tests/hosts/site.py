"""Three hosts and the operator's machine, on which the commands of docs/operate are typed as they stand."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.harness.manual_pages import Page
from tests.harness.network.network_namespaces import Network
from tests.harness.support import ROOT, wait_until
from tests.hosts.containers import DEADLINE_S, Container, booted
from tests.hosts.image import output_of

INSTALL_STEPS = ("1. Build the package", "2. Write the files", "3. Install the hosts", "4. The first key and job")
_PREFIX = Network.address(0).removesuffix("1")
"""Replaces `10.0.0.` of the manual."""


def blocks(name: str, section: str, checkout: Path = ROOT) -> list[str]:
    """The shell examples in a section of a page of docs/operate."""
    path = checkout / "docs/operate" / name
    text = Page(path, path.read_text()).section(section)
    return [block.text for block in Page(path, text).blocks if block.language == "sh"]


def on(host: Container, block: str) -> str:
    """An example for the first host, for this one."""
    return block.replace("10.0.0.1", host.address)


def copy_work_tree(target: Path) -> Path:
    """The files of this checkout, with a version that pip prefers to the released one of the same number."""
    names = output_of("git", "-C", ROOT, "ls-files", "--cached", "--others", "--exclude-standard").splitlines()
    for name in names:
        if (ROOT / name).is_file() and not name.startswith("tests/"):
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, target / name)
    module = target / "service/simpul_server/__init__.py"
    module.write_text(re.sub(r'(__version__ = "[\d.]+)"', r'\1.post1"', module.read_text()))
    return target


class Site:
    def __init__(self, hosts: list[Container], workstation: Container) -> None:
        self.has_sentinel = False
        """Whether the hosts have the Sentinel of an earlier release."""
        self._has_redis = True
        self.hosts = hosts
        self.workstation = workstation
        self.folder = workstation.root / "root/simpul"
        """The operator's checkout."""

    def check_out(self, checkout: Path) -> None:
        """Replaces the source, and keeps what git ignores."""
        for name in ("service", "client", "lua", "docs", "tools"):
            shutil.rmtree(self.folder / name, ignore_errors=True)
        shutil.copytree(checkout, self.folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("tests"))

    def install(self, checkout: Path, options: str = "", *, has_sentinel: bool = False, redis_url: str = "") -> str:
        """Follows the guide of this checkout, with further options for `simpul init`, and returns the output."""
        self.has_sentinel, self._has_redis = has_sentinel, not redis_url
        self.check_out(checkout)
        name = "hosts.md" if (checkout / "docs/operate/hosts.md").exists() else "install.md"
        guide = "".join(blocks(name, step, checkout)[0] for step in INSTALL_STEPS)
        if redis_url:
            guide = guide.replace("--maxmemory 2gb", f"--redis-url {redis_url}")
        output = self.type(guide.replace("simpul init", f"simpul init {options}"))
        self.operate("simpul keys create tests --allow lock:use: --allow cache:write: --allow cache:read: "
                     "--allow queue:publish: --allow queue:consume: > key")  # fmt: skip
        self.wait_until_healthy()
        return output

    def type(self, commands: str) -> str:
        """Runs commands in a new shell in the operator's checkout. Each must succeed."""
        return self.workstation.run(f"cd simpul\n{commands}".replace("10.0.0.", _PREFIX))

    def operate(self, commands: str) -> str:
        """Like `type`, with `simpul` and the settings for the cluster."""
        return self.type(f". .venv/bin/activate\n. simpul-cluster/operator.env\n{commands}")

    def as_client(self, commands: str) -> str:
        return self.operate(f"unset SIMPUL_CLUSTER_SECRET\nexport SIMPUL_KEY=$(cat key)\n{commands}")

    def get(self, path: str, host: Container | None = None) -> str:
        """The body of a response to the root key; empty if the node does not respond."""
        host = host or self.hosts[-1]
        request = f'curl -s -m 20 --cacert /etc/simpul/ca.pem -H "Authorization: Bearer {self._root_key}"'
        return host.attempt(f"{request} https://{host.address}:8001{path}").stdout

    def status(self, host: Container | None = None) -> dict[str, Any]:
        return dict(json.loads(wait_until(lambda: self.get("/cluster", host), "a status")))

    def warnings(self, kind: str) -> list[str]:
        return [warning["detail"] for warning in self.status()["early_warnings"] if warning["kind"] == kind]

    def primary(self) -> Container:
        (address,) = self.status()["redis"]
        return next(host for host in self.hosts if address == f"{host.address}:6379")

    def wait_until_healthy(self) -> None:
        """Every node works, both replicas are in sync, and a failover could promote either."""

        def can_fail_over(host: Container, status: dict[str, Any]) -> bool:
            if not self.has_sentinel:
                return sorted(server["state"] for server in status["redis_group"]) == ["in_sync", "in_sync", "primary"]
            lines = host.attempt("simpul-redis-cli -p 26379 sentinel master simpul").stdout.splitlines()
            sentinel = dict(zip(lines[::2], lines[1::2], strict=False))
            return (sentinel.get("num-slaves"), sentinel.get("num-other-sentinels")) == ("2", "2")

        def is_healthy(host: Container) -> bool:
            status = json.loads(self.get("/cluster", host) or "{}")
            if not self._has_redis:
                return status.get("wrong") == []
            views = list(status.get("redis", {}).values())
            return (
                status.get("wrong") == []
                and all(len(view["in_sync"]) == 2 and "replica_joining" not in view["risks"] for view in views)
                and can_fail_over(host, status)
            )

        wait_until(lambda: all(map(is_healthy, self.hosts)), "a healthy cluster", 300)

    @contextmanager
    def load(self, client_source: Path) -> Iterator[None]:
        """Runs load.py throughout the block. It must see no error."""
        shutil.copytree(client_source / "simpul", self.folder / "load/simpul", dirs_exist_ok=True)
        with self._program("load"):
            yield

    @contextmanager
    def ledger(
        self, about: str, *, client_source: Path | None = None, lease_s: float = 30, may_lose: bool = False
    ) -> Iterator[dict[str, Any]]:
        """Runs ledger.py throughout the block, and prints its result. The yielded dictionary gets that at the end.

        Without `client_source`, it uses the client that is installed on the operator's machine.
        """
        shutil.rmtree(self.folder / "ledger", ignore_errors=True)
        if client_source:
            shutil.copytree(client_source / "simpul", self.folder / "ledger/simpul")
        result: dict[str, Any] = {}
        with self._program("ledger", str(lease_s)):
            yield result
        result.update(json.loads((self.folder / "ledger.log").read_text().splitlines()[-1]))
        print(f"{about}: {result}")
        assert may_lose or result["lost"] == 0

    @contextmanager
    def _program(self, name: str, *arguments: str) -> Iterator[None]:
        """Runs a program of this folder, which prints a line for each round, and ends when the file `stop` appears."""
        (self.folder / name).mkdir(exist_ok=True)
        shutil.copy(Path(__file__).with_name(f"{name}.py"), self.folder / name)
        (self.folder / "stop").unlink(missing_ok=True)
        log, command = self.folder / f"{name}.log", f".venv/bin/python {name}/{name}.py {' '.join(arguments)}"
        script = f"cd simpul; . simpul-cluster/operator.env; SIMPUL_KEY=$(cat key) exec {command}"

        def wait_for_rounds() -> None:
            wanted = log.read_text().count("\n") + 5
            wait_until(lambda: log.read_text().count("\n") >= wanted or program.poll() is not None, "the load")
            assert program.poll() is None, log.read_text()[-3000:]

        with log.open("wb") as output:
            program = subprocess.Popen(self.workstation.command(script), stdout=output, stderr=output)
        try:
            wait_for_rounds()
            yield
            wait_for_rounds()
        finally:
            (self.folder / "stop").touch()
            program.wait(DEADLINE_S)
        assert program.returncode == 0, log.read_text()[-3000:]

    @property
    def _root_key(self) -> str:
        from simpul_server.access.credential import Credential

        settings = (self.folder / "simpul-cluster/operator.env").read_text()
        return str(Credential.root(re.findall(r"SIMPUL_CLUSTER_SECRET=(\w+)", settings)[0]))


@contextmanager
def bare_site(folder: Path, journals: Path) -> Iterator[Site]:
    """The journal of each host is saved in `journals` at the end."""
    with booted(folder, ("n1", "n2", "n3", "workstation")) as (*hosts, workstation):
        try:
            yield Site(hosts, workstation)
        finally:
            journals.mkdir(parents=True, exist_ok=True)
            for number, host in enumerate(hosts, 1):
                (journals / f"n{number}.log").write_text(
                    host.attempt("journalctl -o short-precise -u 'simpul*'").stdout
                )
