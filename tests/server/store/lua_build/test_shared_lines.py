"""The packed form of a script set, which stores each distinct line once."""

import tracemalloc
import zlib

import msgspec
import pytest

from simpul_server.decisions.decide import REQUEST_BYTES_MAX
from simpul_server.store.lua_build.bundle import pack, unpack
from simpul_server.store.lua_build.lua_header import BundleError
from tests.harness.in_process.large_script_set import grown_set

GROWN = grown_set(150_000)


@pytest.fixture(scope="module")
def packed():
    return pack(GROWN)


def with_changes(packed, **changes):
    *head, shared = msgspec.msgpack.decode(zlib.decompress(packed))
    changed = shared | {name: change(shared[name]) for name, change in changes.items()}
    return zlib.compress(msgspec.msgpack.encode([*head, changed]), 1)


def test_set_with_150_kb_of_further_scripts_fits_the_log_and_unpacks_unchanged(packed):
    assert len(packed) < REQUEST_BYTES_MAX
    assert unpack(packed) == GROWN


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"lines": lambda lines: lines[:-1]}, "a line is missing"),
        ({"lines": lambda lines: ["-- changed", *lines[1:]]}, "does not have the hash"),
        ({"lines": lambda lines: [7, *lines[1:]]}, "not a packed script set"),
        ({"jumps": lambda jumps: [[-1], *jumps[1:]]}, "a line is missing"),
        ({"jumps": lambda jumps: [[2**63], *jumps[1:]]}, "a line is missing"),
        ({"jumps": lambda jumps: jumps[1:]}, "a source is missing"),
    ],
)
def test_damaged_shared_lines_are_refused(packed, changes, reason):
    with pytest.raises(BundleError, match=reason):
        unpack(with_changes(packed, **changes))


def test_long_line_that_is_repeated_is_refused_before_it_is_expanded(packed):
    bomb = with_changes(packed, lines=lambda _: [" " * 2**20], jumps=lambda jumps: [[0]] * len(jumps))
    tracemalloc.start()
    try:
        with pytest.raises(BundleError, match="too large"):
            unpack(bomb)
        assert tracemalloc.get_traced_memory()[1] < 16 << 20
    finally:
        tracemalloc.stop()


def test_set_that_is_too_large_is_refused_with_its_size():
    with pytest.raises(BundleError, match=r"has \d{3},\d{3} bytes when it is packed, and the limit is 523,264"):
        pack(grown_set(400_000))
