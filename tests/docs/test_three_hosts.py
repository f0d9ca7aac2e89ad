"""The steps for three hosts, typed as they stand, make a cluster that outlives the loss of one.

A machine is a network namespace and a copy of this machine's files (an overlay in memory), so nothing here is changed.
"""

import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import pytest

from tests.cluster.namespaces import Network, why_not
from tests.docs.pages import Block, page
from tests.harness.support import ROOT

PAGE = page("docs/operate/install.md")
REASON = why_not()
if not REASON and (not shutil.which("redis-server") or not Path("/etc/redis/redis.conf").exists()):
    REASON = "the page needs Debian's redis-server"
if REASON:
    print(f"skipped: {REASON}")
pytestmark = pytest.mark.skipif(bool(REASON), reason=REASON)

INSTALLED = f"""
mkdir -p /opt/simpul/bin /run/redis /run/sentinel /etc/chrony/conf.d
printf '#!/bin/sh\\nexec "{sys.executable}" -m simpul_server.cli "$@"\\n' > /opt/simpul/bin/simpul
chmod 755 /opt/simpul/bin/simpul
ln -s /opt/simpul/bin/simpul /usr/local/bin/simpul
touch /etc/redis/sentinel.conf
chown redis /etc/redis /etc/redis/sentinel.conf /run/redis /run/sentinel
"""
"""What packages and pip would have done."""

STAND_INS = """
set -e
apt-get() { :; }
sysctl() { :; }
scp() { :; }
systemctl() {
    for unit in "$@"; do case $unit in
        redis-server) as_redis redis-server /etc/redis/redis.conf --daemonize yes ;;
        redis-sentinel) as_redis redis-server /etc/redis/sentinel.conf --sentinel --daemonize yes ;;
        simpul) (
            set -a; . /etc/simpul/node.env
            exec setsid $(sed -n s/^ExecStart=//p /etc/systemd/system/simpul.service) > /var/log/simpul.log 2>&1
        ) & ;;
    esac; done
}
as_redis() { setpriv --reuid redis --regid redis --clear-groups "$@"; }
"""
"""systemd does not run here. The node runs as root, for a tester's Python is often where only he can read it."""


SCRAPE = """
curl -sf --cacert /etc/simpul/ca.pem -H "Authorization: Bearer $(cat ~/simpul/prometheus.key)" \\
    https://10.0.0.2:9001/metrics | grep ^simpul_raft_has_leader
"""


class Machine:
    def __init__(self, network: Network, number: int, root: Path) -> None:
        self.network, self.number, self.root = network, number, root
        self.namespace = network.machines[number]

    def type(self, text: str) -> str:
        """Run commands of the page as root, in a new shell; every one must succeed. Returns what they print."""
        known = f"N={self.number + 1}\nPRIMARY={self.network.address(0)}\n"
        command = ["ip", "netns", "exec", self.namespace, "chroot", str(self.root), "bash"]
        with (self.root / "run/typed").open("w+") as printed:  # a pipe would stay open for as long as the node runs
            script = STAND_INS + known + text.replace("10.0.0.", "10.77.0.")
            done = subprocess.run(
                command, input=script, text=True, stdout=printed, stderr=subprocess.STDOUT, timeout=60, check=False
            )
            printed.seek(0)
            said = printed.read()
        assert done.returncode == 0, f"machine {self.number + 1}:\n{text}\n--- ends with {done.returncode}:\n{said}"
        return said

    def kill(self) -> None:
        listed = subprocess.run(["ip", "netns", "pids", self.namespace], capture_output=True, text=True, check=True)
        for pid in map(int, listed.stdout.split()):
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)


@contextmanager
def _machine(network: Network, number: int, folder: Path) -> Iterator[Machine]:
    folder.mkdir()
    with ExitStack() as undo:

        def mount(*arguments: str | Path) -> None:
            subprocess.run(["mount", *map(str, arguments)], check=True)
            undo.callback(subprocess.run, ["umount", "--lazy", str(arguments[-1])], check=False)

        mount("-t", "tmpfs", "tmpfs", folder)
        upper, work, root = (folder / name for name in ("upper", "work", "root"))
        for one in (upper, work, root):
            one.mkdir()
        upper.chmod(0o755)
        mount("-t", "overlay", "overlay", "-o", f"lowerdir=/,upperdir={upper},workdir={work}", root)
        mount("-t", "tmpfs", "tmpfs", root / "run")
        mount("--bind", "/dev", root / "dev")
        mount("--bind", "/proc", root / "proc")
        for needed in {ROOT, Path(sys.prefix), Path(sys.base_prefix)}:
            if not (root / needed.relative_to("/")).exists():
                (root / needed.relative_to("/")).mkdir(parents=True)
                mount("--bind", needed, root / needed.relative_to("/"))
        machine = Machine(network, number, root)
        undo.callback(machine.kill)
        yield machine


@pytest.fixture
def machines(tmp_path: Path) -> Iterator[list[Machine]]:
    with ExitStack() as stack:
        network = stack.enter_context(Network(3))
        yield [stack.enter_context(_machine(network, number, tmp_path / str(number))) for number in range(3)]


def _blocks(heading: str) -> list[Block]:
    start = PAGE.text.index(f"### {heading}")
    first = PAGE.text.count("\n", 0, start)
    last = first + PAGE.text[start + 1 :].partition("\n### ")[0].count("\n")
    return [block for block in PAGE.blocks if first < block.line <= last + 1 and block.language == "sh"]


def _carry(machines: list[Machine], block: Block) -> None:
    """What the lines with scp do."""
    for files, number in re.findall(r"^scp (.+) root@10\.0\.0\.(\d):simpul/$", block.text, re.MULTILINE):
        for name in files.split():
            shutil.copy(machines[0].root / "root/simpul" / name, machines[int(number) - 1].root / "root/simpul")


def _on_each(machines: list[Machine], *texts: str) -> None:
    with ThreadPoolExecutor(len(machines)) as typists:
        list(typists.map(lambda machine: [machine.type(text) for text in texts], machines))


def _until(command: str) -> str:
    return f"for _ in $(seq 300); do {command.strip()} && exit 0; sleep 0.1; done; exit 1"


@pytest.mark.slow
def test_the_page_makes_a_cluster_that_goes_on_without_the_host_of_the_primary(machines: list[Machine]) -> None:
    packages, _ = _blocks("1. Packages")
    make, put = _blocks("2. Certificates and secrets")
    redis, quorum = _blocks("3. Redis and its sentinels")
    (node,) = _blocks("4. The node")
    (keys,) = _blocks("5. The first keys")

    _on_each(machines, INSTALLED, packages.text)
    machines[0].type(make.text)
    _carry(machines, make)
    _on_each(machines, put.text, redis.text)
    _on_each(machines, _until(f". ~/simpul/secrets; {quorum.text.strip()} | grep 'OK 3'"), node.text)
    assert "it works" in machines[0].type(keys.text + SCRAPE)
    key = (machines[0].root / "root/simpul/billing.key").read_text().strip()
    settings = "set -a; . /etc/simpul/node.env; set +a\n"

    knows_replicas = quorum.text.strip().replace("ckquorum simpul", "master simpul | grep -A 1 num-slaves | grep 2")
    # Either sentinel may have to choose a replica. One that knows none gives up, and waits a minute for its next try.
    _on_each(machines[1:], f". ~/simpul/secrets; {_until(knows_replicas)}")
    machines[0].network.isolate(0)
    machines[0].kill()
    publish = f"SIMPUL_KEY={key} SSL_CERT_FILE=/etc/simpul/ca.pem simpul queue publish --url $SELF_URL orders/a 1"
    machines[1].type(settings + _until(publish))
