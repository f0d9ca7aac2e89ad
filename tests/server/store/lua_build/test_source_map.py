"""Errors of scripts name their source file and line."""

import re
from functools import cache
from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle, movable_time
from simpul_server.store.lua_build.lua_header import BundleError
from simpul_server.store.lua_build.source_map import source_line
from simpul_server.store.scripts.script_errors import located_error, syntax_error
from tests.harness.nodes.edited_releases import edited_scripts
from tests.harness.support import ROOT

CLOCK_LINE = "return clock[1] * 1000"


def line_of(part: str, text: str) -> int:
    return text.count("\n", 0, text.index(part)) + 1


@cache
def lines_of(file: str) -> list[str]:
    return (ROOT / file).read_text().split("\n")


@pytest.mark.slow
@pytest.mark.release
def test_every_redis_call_of_every_script_maps_to_a_line_with_that_call() -> None:
    for script in bundle.shipped().scripts.values():
        for number, line in enumerate(script.source.split("\n"), 1):
            if call := re.search(r'redis\.call\("\w+"(?!, KEYS\[1\])', line):
                file, _, found = str(source_line(script.source, number)).partition(":")
                assert call[0] in lines_of(file)[int(found) - 1], (script.name, number)


@pytest.mark.parametrize("prelude", ["", "KEYS[#KEYS] = nil ", movable_time.BEGINNING], ids=["none", "inline", "lines"])
def test_error_in_a_module_is_located_behind_a_prelude(prelude: str) -> None:
    script = bundle.shipped().scripts["cache.touch"].with_prelude(prelude)
    line = line_of(CLOCK_LINE, script.source)
    location = f"lua/lib/clock.lua:{line_of(CLOCK_LINE, (ROOT / 'lua/lib/clock.lua').read_text())}"
    assert located_error(script, f"ERR user_script:{line}: failed").endswith(f"cache.touch, at {location})")
    unclosed = f"ERR Error compiling script: user_script:{line}: 'end' expected (to close 'if' at line {line})"
    assert syntax_error(script, unclosed) == f"{location}: 'end' expected (to close 'if' at {location})"
    refusal = f"OOM command not allowed, on @user_script:{line}."
    assert located_error(script, refusal) == refusal


def test_script_of_other_sources_gets_no_location() -> None:
    source = bundle.shipped().scripts["cache.touch"].source
    assert source_line(source.replace("PTTL", "TTL"), line_of(CLOCK_LINE, source)) is None


@pytest.mark.parametrize("mistake", ["return ARGV.now", "return MISSPELT"])
def test_build_error_in_a_module_names_its_line(tmp_path: Path, mistake: str) -> None:
    root = edited_scripts(tmp_path, {"lua/lib/clock.lua": ((CLOCK_LINE, mistake),)}) / "lua"
    line = line_of(mistake, (root / "lib/clock.lua").read_text())
    with pytest.raises(BundleError, match=rf"\(lua/lib/clock.lua:{line}\)"):
        bundle.build(root)
