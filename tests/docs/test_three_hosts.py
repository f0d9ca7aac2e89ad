"""The commands for three hosts, typed as they stand, make a cluster that survives the loss of one host.

A host is a loopback address and a copy of this machine's files (an overlay in memory), so nothing here is changed.
SSH, apt, pip and systemd have stand-ins. The files of `simpul init` are installed and started unchanged.
"""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import pytest

from tests.cluster.namespaces import why_not
from tests.docs.pages import page
from tests.harness.support import ROOT

PAGE = page("docs/operate/install.md")
STEPS = ("1. Build the package", "2. Write the files", "3. Install the hosts", "4. The first key and job")
REASON = why_not()  # mounts need the same privileges as namespaces
if not REASON and (not shutil.which("redis-server") or not Path("/etc/redis/redis.conf").exists()):
    REASON = "the page needs Debian's redis-server"
if REASON:
    print(f"skipped: {REASON}")

PREFIX = "127.0.0.10"
"""Replaces `10.0.0.` in the page, so the hosts are 127.0.0.101 to 127.0.0.103."""

SYSTEMCTL = """
[ "$1" = enable ] || exit 0
shift 2
for unit; do (
    setting() { sed -n "s/^$1=//p" /etc/systemd/system/$unit.service; }
    set -a; for file in $(setting EnvironmentFile); do . $file; done
    cd /
    setsid setpriv --reuid $(setting User) --regid $(setting User) --clear-groups $(setting ExecStart) &
    echo $! >> /run/pids
) > /run/$unit.log 2>&1 < /dev/null; done
"""
STAND_INS = {
    "usr/local/sbin/apt-get": "",
    "usr/local/sbin/sysctl": "",
    "usr/local/sbin/systemctl": SYSTEMCTL,
    "usr/local/sbin/python3": f'[ "$2" = venv ] || exec "{sys.executable}" "$@"',
    "opt/simpul/bin/pip": 'for file; do [ "$file" = install ] || [ "$file" = -c ] || [ -f "$file" ] || exit 1; done',
    "opt/simpul/bin/simpul": f'exec "{sys.executable}" -m simpul_server.cli "$@"',
}
WORKSTATION = f"""
set -e
simpul() {{ "{sys.executable}" -m simpul_server.cli "$@"; }}
scp() {{ target=${{@: -1}}; target=${{target#root@}}; cp "${{@:1:$#-1}}" "../${{target%:}}/root/root"; }}
ssh() {{
    chroot "../${{1#root@}}/root" env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin \\
        sh -c "cd /root; ${{*:2}}"
}}
eventually() {{ until "$@"; do [ $SECONDS -lt 60 ] || return 1; sleep 0.2; done; }}
"""


def _kill(root: Path) -> None:
    for pid in (root / "run/pids").read_text().split():
        with suppress(ProcessLookupError):
            os.killpg(int(pid), signal.SIGKILL)
    (root / "run/pids").write_text("")


@contextmanager
def _host(folder: Path) -> Iterator[Path]:
    folder.mkdir()
    with ExitStack() as undo:

        def mount(*arguments: str | Path) -> None:
            subprocess.run(["mount", *map(str, arguments)], check=True)
            undo.callback(subprocess.run, ["umount", "--lazy", str(arguments[-1])], check=False)

        mount("-t", "tmpfs", "tmpfs", folder)
        upper, work, root = (folder / name for name in ("upper", "work", "root"))
        for path in (upper, work, root):
            path.mkdir()
        upper.chmod(0o755)
        mount("-t", "overlay", "overlay", "-o", f"lowerdir=/,upperdir={upper},workdir={work}", root)
        mount("-t", "tmpfs", "tmpfs", root / "run")
        mount("--bind", "/dev", root / "dev")
        mount("--bind", "/proc", root / "proc")
        for needed in sorted({ROOT, Path(sys.prefix), Path(sys.base_prefix)}):
            inside = root / needed.relative_to("/")
            if not inside.exists():
                inside.mkdir(parents=True)
                mount("--bind", needed, inside)
            for parent in needed.relative_to("/").parents:  # the user `simpul` must reach this Python
                if (root / parent).stat().st_dev == root.stat().st_dev:
                    (root / parent).chmod(0o755)
        for name in ("etc/chrony/conf.d", "etc/sysctl.d", "opt/simpul/bin"):
            (root / name).mkdir(parents=True, exist_ok=True)
        for name, script in STAND_INS.items():
            (root / name).write_text(f"#!/bin/sh\n{script}\n")
            (root / name).chmod(0o755)
        (root / "run/pids").touch()
        undo.callback(_kill, root)
        yield root
        for log in sorted((root / "run").glob("*.log")):
            print(f"--- {log}\n{log.read_text()[-2000:]}")


@pytest.fixture
def hosts(tmp_path: Path) -> Iterator[list[Path]]:
    with ExitStack() as stack:
        yield [stack.enter_context(_host(tmp_path / f"{PREFIX}{number}")) for number in (1, 2, 3)]


def _commands(step: str) -> str:
    return PAGE.section(step).split("```")[1].partition("\n")[2]


def _type(folder: Path, commands: str) -> str:
    """Runs commands in a new shell of the workstation, and returns their output. Each must succeed."""
    script = WORKSTATION + commands.replace("10.0.0.", PREFIX)
    env = {"PATH": os.environ["PATH"], "HOME": str(folder)}
    done = subprocess.run(["bash", "-c", script], cwd=folder, env=env, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{commands}\n--- exit code {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout


def test_first_job_takes_at_most_15_commands() -> None:
    assert len("".join(map(_commands, STEPS)).splitlines()) <= 15


@pytest.mark.slow
@pytest.mark.timeout(240)
@pytest.mark.skipif(bool(REASON), reason=REASON)
def test_cluster_from_init_survives_loss_of_the_primary_host(hosts: list[Path], tmp_path: Path) -> None:
    (folder := tmp_path / "checkout").mkdir()
    for name in ("simpul-0-py3-none-any.whl", "constraints.txt"):
        (folder / name).touch()
    output = _type(folder, "".join(map(_commands, STEPS[1:])) + "echo $KEY > key")
    assert "The cluster is ready." in output
    assert output.endswith('{"order":1}\n')

    operator = ". simpul-cluster/operator.env\n"
    curl = "curl -s -o /dev/null -w '%{http_code} ' --cacert simpul-cluster/ca.pem"
    statuses = f"""
    {curl} --resolve simpul.example.org:8001:10.0.0.2 https://simpul.example.org:8001/queues
    {curl} -H "Authorization: Bearer $(simpul keys create metrics --allow cluster:read)" https://10.0.0.2:9001/metrics
    """
    assert _type(folder, operator + statuses) == "401 200 "
    assert "has a node already" in _type(folder, "! ssh root@10.0.0.2 sh n2/install.sh simpul-*.whl 2>&1")

    client = operator + "export SIMPUL_KEY=$(cat key)\n"
    # Either sentinel may have to choose a replica. One that knows none gives up, and waits a minute for its next try.
    settled = """
    reports() { ssh root@$1 simpul-redis-cli -p 26379 sentinel master simpul | grep -A 1 $2 | grep -qx 2; }
    for host in 10.0.0.2 10.0.0.3; do
        eventually reports $host num-slaves
        eventually reports $host num-other-sentinels
    done
    """
    _type(folder, client + settled + "simpul queue publish orders/new 2")
    _kill(hosts[0])
    _type(folder, client + "eventually simpul queue publish orders/new 3 --id after-failover")
    assert _type(folder, client + "simpul queue consume orders/new --max 5").split() == ["2", "3"]
