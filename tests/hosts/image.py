"""The Debian root from which all containers start, with every package that the guide installs.

The containers have no route to the outside. Debian's packages and the wheels are downloaded here, with this machine's
own configuration of apt and pip. The root is kept in build/hosts between runs.
"""

import hashlib
import os
import platform
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Iterable
from pathlib import Path

from tests.harness.support import ROOT

FOLDER = ROOT / "build/hosts"
IMAGE = FOLDER / "root"
BASE_PACKAGES = "systemd,systemd-sysv,systemd-container,dbus,openssh-server,iproute2,procps,python3-venv"
GUIDE_PACKAGES = ("redis-server", "chrony", "curl")
FILES = {
    "etc/apt/sources.list": "deb [trusted=yes] file:/srv/packages ./\n",
    "etc/apt/apt.conf.d/90-tests": 'APT::Install-Recommends "false";\n',
    "etc/dpkg/dpkg.cfg.d/90-tests": "force-unsafe-io\n",
    "etc/pip.conf": "[global]\nno-index = true\nfind-links = /srv/wheels\ndisable-pip-version-check = true\n",
    "etc/resolv.conf": "",
    "etc/machine-id": "",
    "root/.ssh/config": "StrictHostKeyChecking accept-new\nBatchMode yes\nConnectTimeout 20\nLogLevel error\n",
}


def output_of(*command: str | Path) -> str:
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{' '.join(map(str, command))}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done.stdout


def prepare(checkouts: Iterable[Path]) -> None:
    """Makes what is missing. The wheels are the dependencies of these checkouts."""
    assert os.geteuid() == 0, "the containers need root"
    if not (IMAGE / "usr/bin/systemd-nspawn").exists() or (IMAGE / "debootstrap").exists():
        _bootstrap()
    if not (IMAGE / "srv/packages/Packages").exists():
        _download_packages(IMAGE / "srv/packages")
    for checkout in checkouts:
        _download_wheels(checkout, IMAGE / "srv/wheels")
    for name, text in FILES.items():
        (IMAGE / name).parent.mkdir(exist_ok=True)
        (IMAGE / name).unlink(missing_ok=True)  # it may be an absolute link, which leads to this machine's file
        (IMAGE / name).write_text(text)
    if not (key := IMAGE / "root/.ssh/id_ed25519").exists():
        output_of("chroot", IMAGE, "ssh-keygen", "-t", "ed25519", "-N", "", "-f", "/root/.ssh/id_ed25519")
        shutil.copy(key.with_suffix(".pub"), key.with_name("authorized_keys"))


def _bootstrap() -> None:
    assert shutil.which("debootstrap"), "the containers need debootstrap: apt-get install debootstrap"
    suite = platform.freedesktop_os_release()["VERSION_CODENAME"]
    mirrors = output_of("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian", f"Codename: {suite}")
    assert mirrors, "apt knows no mirror of Debian: run apt-get update"
    shutil.rmtree(IMAGE, ignore_errors=True)
    IMAGE.mkdir(parents=True)
    output_of("debootstrap", "--variant=minbase", f"--include={BASE_PACKAGES}", suite, IMAGE, mirrors.split()[0])


def _download_packages(folder: Path) -> None:
    (folder / "partial").mkdir(parents=True, exist_ok=True)
    settings = (
        f"Dir::State::status={IMAGE}/var/lib/dpkg/status",
        f"Dir::State::extended_states={IMAGE}/var/lib/apt/extended_states",
        f"Dir::Cache={FOLDER}",
        f"Dir::Cache::archives={folder}",
        "APT::Install-Recommends=false",
    )
    output_of("apt-get", *(f"-o{setting}" for setting in settings), "install", "-y", "--download-only", *GUIDE_PACKAGES)
    entries = (
        f"{output_of('dpkg-deb', '--field', file)}Filename: ./{file.name}\nSize: {file.stat().st_size}\n"
        f"SHA256: {hashlib.sha256(file.read_bytes()).hexdigest()}\n"
        for file in folder.glob("*.deb")
    )
    (folder / "Packages").write_text("\n".join(entries))


def _download_wheels(checkout: Path, folder: Path) -> None:
    project, constraints = tomllib.loads((checkout / "pyproject.toml").read_text()), checkout / "constraints.txt"
    # pip evaluates markers for this machine's Python, which may be too new to need async-timeout.
    wanted = [*project["build-system"]["requires"], *project["project"]["dependencies"], "async-timeout"]
    stamp = folder / hashlib.sha256(repr(wanted).encode() + constraints.read_bytes()).hexdigest()
    if not stamp.exists():
        version = output_of("chroot", IMAGE, "/usr/bin/python3", "--version").split()[1]
        options = ("--only-binary", ":all:", "--python-version", version, "-c", constraints, "-d", folder)
        output_of(sys.executable, "-m", "pip", "download", *options, *wanted)
        stamp.touch()
