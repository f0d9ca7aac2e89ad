"""A node serves the console's scripts without their comments."""

import subprocess
from pathlib import Path

import pytest

from simpul_server import console
from tests.harness.support import ROOT

ESBUILD = ROOT / "client" / "js" / "node_modules" / ".bin" / "esbuild"


def parsed(script):
    return subprocess.run([ESBUILD, "--minify-whitespace"], input=script, capture_output=True, check=True).stdout


@pytest.mark.slow
@pytest.mark.skipif(not ESBUILD.exists(), reason="esbuild is not installed: run `make js`")
def test_served_scripts_have_the_code_and_line_numbers_of_their_sources():
    sources = {name: (Path(console.__file__).parent / "static" / name).read_bytes() for name in console.load_files()}
    changed = {name: served for name, (served, _) in console.load_files().items() if served != sources[name]}
    assert "app.js" in changed
    for name, served in changed.items():
        assert (parsed(served), served.count(b"\n")) == (parsed(sources[name]), sources[name].count(b"\n")), name
