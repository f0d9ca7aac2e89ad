"""The npm packages that only some tests need. Each set has a lock file beside its tests, and is installed in build/."""

import fcntl
import os
import shutil
from pathlib import Path

from tests.harness.support import ROOT
from tests.typescript.package import built, run

OFFLINE = {
    "NEXT_TELEMETRY_DISABLED": "1",
    "CHECKPOINT_DISABLE": "1",
    "PRISMA_HIDE_UPDATE_MESSAGE": "1",
    "npm_config_update_notifier": "false",
    "npm_config_audit": "false",
    "npm_config_fund": "false",
    "npm_config_prefer_offline": "true",
}
"""Switches off the telemetry and the update checks of Next.js, Prisma and npm."""


def installed(source: Path) -> Path:
    """Installs them once for each state of the lock file, and returns their folder. Without Node it skips the test."""
    built()
    folder = ROOT / "build" / source.name
    with (source / "package-lock.json").open() as lock_file:
        fcntl.flock(lock_file, fcntl.LOCK_EX)
        wanted = lock_file.read()
        stamp = folder / "node_modules" / ".installed"
        if not stamp.exists() or stamp.read_text() != wanted:
            folder.mkdir(parents=True, exist_ok=True)
            for name in ("package.json", "package-lock.json"):
                shutil.copy(source / name, folder)
            run("npm", "ci", "--ignore-scripts", cwd=folder, env={**os.environ, **OFFLINE})
            stamp.write_text(wanted)
    return folder
