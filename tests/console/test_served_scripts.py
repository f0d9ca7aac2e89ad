"""A node serves the console's scripts and styles without their comments."""

import subprocess
from pathlib import Path

import pytest

from simpul_server import console
from tests.harness.support import ROOT

ESBUILD = ROOT / "client" / "js" / "node_modules" / ".bin" / "esbuild"


def parsed(scripts, folder):
    """One run of esbuild for all scripts, because its start takes most of the time."""
    for name, script in scripts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(script)
    subprocess.run([ESBUILD, *scripts, "--minify-whitespace", "--outbase=.", "--outdir=parsed"], cwd=folder, check=True)
    return {name: ((folder / "parsed" / name).read_bytes(), script.count(b"\n")) for name, script in scripts.items()}


@pytest.mark.slow
@pytest.mark.skipif(not ESBUILD.exists(), reason="esbuild is not installed: run `make js`")
def test_served_scripts_have_the_code_and_line_numbers_of_their_sources(tmp_path):
    sources = {name: (Path(console.__file__).parent / "static" / name).read_bytes() for name in console.load_files()}
    changed = {name: served for name, (served, _) in console.load_files().items() if served != sources[name]}
    assert "app.js" in changed
    originals = {name: sources[name] for name in changed}
    assert parsed(changed, tmp_path / "served") == parsed(originals, tmp_path / "sources")
