"""docs/reference/data.md has every key, field and band of scores that the sources name."""

import re
from collections.abc import Iterator

from simpul_server.keys import Partition
from simpul_server.store.lua_build.bundle import sources_dir
from simpul_server.store.lua_build.lua_modules import Modules
from simpul_server.store.lua_build.lua_text import without_texts
from tests.harness.manual_pages import page

PAGE = page("docs/reference/data.md").prose
LUA_FILES = sorted(sources_dir().rglob("*.lua"))
BAND_WIDTH = 1 << 48


def as_on_the_page(literal: str) -> str:
    """A Lua string or number in the page's notation, which has bytes in hexadecimal."""
    return re.sub(r"\\(\d{1,3})", lambda byte: f"\\x{int(byte[1]):02x}", literal.strip('"'))


def layout_constants() -> Iterator[tuple[str, str]]:
    """Name and value of the constants that are field prefixes, other marker bytes or bands."""
    modules = Modules(sources_dir())
    for path in sources_dir().glob("**/lib/**/*.lua"):
        module = ".".join(path.relative_to(sources_dir()).with_suffix("").parts)
        for full_name, value in modules.get(module, module).constants.items():
            name = full_name.rpartition(".")[2]
            is_marker = re.fullmatch(r'"\\\d+[a-z]?"', value)
            is_band = value.isdigit() and int(value) >= BAND_WIDTH
            if is_marker or is_band or name.endswith(("_field", "_band", "_section")):
                yield name, as_on_the_page(value)


def test_every_field_prefix_and_band_is_on_one_line_with_its_value() -> None:
    constants, lines = dict(layout_constants()), PAGE.splitlines()
    assert {"delivery_field", "exits_of", "step_section", "finished_band"} <= set(constants), "the search finds them"
    missing = {
        name: value
        for name, value in constants.items()
        if not any(f"`{name}`" in line and f"`{value}" in line for line in lines)
    }
    assert missing == {}, "Describe these in docs/reference/data.md"


def test_every_hash_field_that_a_script_spells_out_is_on_the_page() -> None:
    sources = "".join(path.read_text() for path in LUA_FILES)
    fields = set(map(as_on_the_page, re.findall(r'"H[A-Z]+", [\w.]+, ("[^"]+")', sources)))
    assert fields, "the search finds them"
    assert [field for field in fields if not re.search(rf"\| `{re.escape(field)}[`<]", PAGE)] == [], (
        "Describe these in docs/reference/data.md"
    )


def test_every_packed_value_of_a_job_or_batch_is_on_the_page() -> None:
    sources = "".join(path.read_text() for path in LUA_FILES)
    values = set(re.findall(r"\b(?:job|batch)\.(\w+)", without_texts(sources)))
    assert "keep_ms" in values, "the search finds them"
    assert [value for value in values if f"`{value}`" not in PAGE] == [], "Describe these in docs/reference/data.md"


def test_every_key_of_a_partition_is_on_the_page() -> None:
    partition = Partition("simpul", 0)
    keys = [value for value in vars(partition).values() if isinstance(value, bytes)]
    kinds = {key.removeprefix(partition.prefix).decode() for key in keys} - {""}
    assert [kind for kind in kinds if not re.search(rf"^\| `{kind}[`<]", PAGE, re.MULTILINE)] == [], (
        "Add these to lua/keys.toml, and run `make generate`"
    )
