"""Machines that boot systemd. Each has an overlay of the image, a cgroup, and a network namespace on one bridge."""

import os
import signal
import subprocess
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from tests.harness.network.network_namespaces import Network
from tests.harness.support import wait_until
from tests.hosts.image import IMAGE, output_of

DEADLINE_S = 600.0
"""For one block of commands, which may install packages on all hosts."""
_REBOOT_STATUS = 133
_PREPARE = """
echo $$ > {cgroup}/cgroup.procs
mount --bind {cgroup.parent} /sys/fs/cgroup
mkdir -p /run/systemd
mount -t tmpfs tmpfs /run/systemd
exec "$@"
"""
"""Runs in a mount namespace of its own. nspawn then sees only cgroup v2, and leaves no files on this machine."""


class Container:
    def __init__(self, folder: Path, namespace: str, address: str) -> None:
        self.address = address
        self.root = folder / "root"
        self.boots = 0
        self._folder = folder
        self._namespace = namespace
        self._cgroup = Path(output_of("findmnt", "-nf", "-t", "cgroup2", "-o", "TARGET").strip(), namespace)
        self._nspawn: subprocess.Popen[bytes] | None = None
        self._supervisor: threading.Thread | None = None

    @contextmanager
    def mounted(self) -> Iterator[None]:
        for name in ("root", "upper", "work"):
            (self._folder / name).mkdir(parents=True)
        layers = f"lowerdir={IMAGE},upperdir={self._folder}/upper,workdir={self._folder}/work"
        output_of("mount", "-t", "overlay", "overlay", "-o", layers, self.root)
        try:
            (self.root / "etc/hostname").write_text(f"{self._folder.name}\n")
            yield
        finally:
            try:
                self.cut_power()
            finally:
                output_of("umount", self.root)

    def power_on(self) -> None:
        self._start_nspawn()
        self._supervisor = threading.Thread(target=self._supervise)
        self._supervisor.start()

    def kill_init(self) -> None:
        with suppress(ProcessLookupError):
            if init := self._init_pid():
                os.kill(init, signal.SIGKILL)

    def cut_power(self) -> None:
        def is_off() -> bool:
            self.kill_init()
            return not (self._supervisor and self._supervisor.is_alive())

        wait_until(is_off, f"{self.address} to be off", 60)

    def wait_until_booted(self) -> None:
        def is_booted() -> bool:
            assert self._supervisor and self._supervisor.is_alive(), (self._folder / "console.log").read_text()  # noqa: PT018
            state = self.attempt("systemctl is-system-running --wait").stdout if self._init_pid() else ""
            return state.strip() in ("running", "degraded")

        wait_until(is_booted, f"{self.address} to boot", DEADLINE_S)

    def reboot(self) -> None:
        boots = self.boots
        self.attempt("systemctl reboot")  # which may kill its own shell
        wait_until(lambda: self.boots > boots, f"{self.address} to shut down", DEADLINE_S)
        self.wait_until_booted()

    def set_link(self, state: str) -> None:
        output_of("ip", "-n", self._namespace, "link", "set", "eth0", state)

    def change_address(self, address: str) -> None:
        for change, value in (("del", self.address), ("add", address)):
            output_of("ip", "-n", self._namespace, "addr", change, f"{value}/24", "dev", "eth0")
        self.address = address

    def command(self, script: str) -> list[str]:
        """The command that runs a script as root in the container."""
        environment = ("HOME=/root", "LANG=C.UTF-8", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin")
        namespaces = ("--mount", "--uts", "--ipc", "--net", "--pid", "--root", "--wd")
        shell = ("env", "-i", *environment, "bash", "-ec", f"cd\n{script}")
        return ["nsenter", "--target", str(self._init_pid()), *namespaces, *shell]

    def attempt(self, script: str) -> subprocess.CompletedProcess[str]:
        """Runs a script. `stdout` of the result has its standard error too."""
        return subprocess.run(
            self.command(script),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=DEADLINE_S,
            check=False,
        )

    def run(self, script: str) -> str:
        """Runs a script that must succeed, and returns its output."""
        done = self.attempt(script)
        assert done.returncode == 0, f"on {self.address}:\n{script}\n--- exit code {done.returncode}:\n{done.stdout}"
        return done.stdout

    def _init_pid(self) -> int:
        """The id of the container's first process; 0 if it has none."""
        if self._nspawn is None or self._nspawn.returncode is not None:
            return 0
        children = subprocess.run(["pgrep", "-P", str(self._nspawn.pid)], capture_output=True, text=True, check=False)
        with suppress(OSError):
            for child in children.stdout.split():
                if Path(f"/proc/{child}/comm").read_text() == "systemd\n":
                    return int(child)
        return 0

    def _start_nspawn(self) -> None:
        # The image's own nspawn, so that nothing of systemd must be installed on this machine.
        libraries = next(IMAGE.glob("usr/lib/**/libsystemd-shared-*.so")).parent
        nspawn = (
            *("env", f"LD_LIBRARY_PATH={libraries}", "SYSTEMD_NSPAWN_LOCK=0", IMAGE / "usr/bin/systemd-nspawn"),
            *("--boot", "--register=no", "--keep-unit", "--console=pipe", f"--directory={self.root}"),
            *(f"--machine={self._namespace}", f"--network-namespace-path=/run/netns/{self._namespace}"),
            *("--resolv-conf=off", "--timezone=off", "--link-journal=no", "--drop-capability=CAP_SYS_TIME"),
        )
        command = ("unshare", "--mount", "sh", "-ec", _PREPARE.format(cgroup=self._cgroup), "sh", *nspawn)
        self._cgroup.mkdir()
        with (self._folder / "console.log").open("ab") as log:
            self._nspawn = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.boots += 1

    def _supervise(self) -> None:
        while self._nspawn is not None:
            status = self._nspawn.wait()
            wait_until(self._remove_cgroup, f"the processes of {self.address} to end", 60)
            if status != _REBOOT_STATUS:
                return
            self._start_nspawn()

    def _remove_cgroup(self) -> bool:
        with suppress(OSError):
            for folder, _, _ in os.walk(self._cgroup, topdown=False):
                os.rmdir(folder)
        return not self._cgroup.exists()


@contextmanager
def booted(folder: Path, names: tuple[str, ...]) -> Iterator[list[Container]]:
    """Containers with the addresses of `Network`, which has no route to anything else."""
    with Network(len(names)) as network, ExitStack() as stack:
        containers = [
            Container(folder / name, namespace, network.address(number))
            for number, (name, namespace) in enumerate(zip(names, network.machines, strict=True))
        ]
        for container in containers:
            stack.enter_context(container.mounted())
            container.power_on()
        for container in containers:
            container.wait_until_booted()
        yield containers
