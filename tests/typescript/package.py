"""The TypeScript client as tests use it: built, packed, and installed into a program outside the checkout."""

import fcntl
import os
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

import pytest

from tests.harness.support import ROOT

PATH = os.pathsep.join((str(Path(sys.executable).parent), os.environ["PATH"]))
"""It has the program `simpul`."""

SOURCES = ROOT / "client" / "js"


def run(*command: object, cwd: Path, env: dict[str, str] | None = None) -> str:
    """What a program prints. It must end well, and by itself."""
    done = subprocess.run(
        [*map(str, command)], cwd=cwd, env=env, capture_output=True, text=True, timeout=300, check=False
    )
    assert done.returncode == 0, f"{command} ends with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout


@cache
def has_node() -> bool:
    return subprocess.run([ROOT / "tools" / "has-node"], check=False).returncode == 0


@cache
def built() -> Path:
    """The folder of the package, whose build is up to date. Without Node the test is skipped."""
    if not has_node():
        pytest.skip("no Node 20 with npm on this machine: see tests/README.md")
    with (SOURCES / "package.json").open() as one_at_a_time:
        fcntl.flock(one_at_a_time, fcntl.LOCK_EX)
        run("make", "js", cwd=ROOT, env={**os.environ, "MAKEFLAGS": ""})
    return SOURCES


def _prepared(tree: Path) -> Path:
    """The folder of the package in any release's source tree, with the tools of this checkout."""
    package = tree / "client" / "js"
    if not (package / "node_modules").exists():
        (package / "node_modules").symlink_to(SOURCES / "node_modules")
        run("node", "generate.mjs", cwd=package)
    return package


def built_from(tree: Path) -> Path:
    """The folder of the package in any release's source tree, built as that release was."""
    built()
    package = _prepared(tree)
    run("npm", "run", "build", cwd=package)
    return package


def bundle_client(tree: Path, bundle: Path) -> None:
    """Writes the client of any release's source tree as one CommonJS file."""
    package = _prepared(tree)
    esbuild = SOURCES / "node_modules" / ".bin" / "esbuild"
    run(esbuild, "src/index.ts", "--bundle", "--platform=node", f"--outfile={bundle}", cwd=package)


def install(folder: Path) -> None:
    """Makes `folder` a program that depends on the package. No registry is asked."""
    packed = run("npm", "pack", "--silent", "--ignore-scripts", "--pack-destination", folder, cwd=built()).strip()
    (folder / "package.json").write_text('{"type": "module"}')
    run("npm", "install", "--offline", "--no-audit", "--no-fund", f"./{packed}", cwd=folder)


def install_unbundled(folder: Path) -> None:
    """Like `install`, but Node loads the single files of the build, so that `internals()` can patch them."""
    install(folder)
    manifest = folder / "node_modules/simpul/package.json"
    manifest.write_text(manifest.read_text().replace("dist/bundle/", "dist/"))


def compile_strictly(folder: Path, *files: str) -> None:
    """Checks the types of programs in a folder with the package, and writes their JavaScript beside them."""
    tools = SOURCES / "node_modules"
    options = "--strict", "--skipLibCheck", "--module", "node16", "--target", "es2022", "--lib", "es2022"
    types = "--typeRoots", tools / "@types", "--types", "node"
    run(shutil.which("node"), tools / "typescript/bin/tsc", *options, *types, *files, cwd=folder)
