"""Script sets as they travel in the Raft log: whatever was not packed by us is refused, at a bounded cost."""

import tracemalloc
import zlib
from dataclasses import replace

import msgspec
import pytest

from simpul_server.decisions.decide import REQUEST_BYTES_MAX
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import UNPACKED_BYTES_MAX, pack, shipped, unpack
from simpul_server.store.lua_build.lua_header import BundleError
from tests.harness.in_process.small_script_set import small_set

PUT = shipped().scripts["cache.put"]


def test_a_packed_set_is_the_same_set_again_with_all_that_a_caller_needs() -> None:
    again = unpack(pack(shipped()))
    assert again == shipped()
    assert again.scripts["cache.put"].args == PUT.args


def test_prebuilt_set_is_neither_packed_nor_unpacked_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bundle, "_prebuilt", None)
    packed = pack(small_set(1))
    bundle.use_prebuilt(packed)
    assert pack(unpack(packed)) is packed
    assert unpack(pack(small_set(2))).version == small_set(2).version


def test_shipped_set_is_small_enough_for_nodes_of_the_previous_release() -> None:
    """They stage it during an upgrade, so their limits count, whatever ours become."""
    packed = pack(shipped())
    rest_of_the_decision_bytes = 1024
    assert len(packed) + rest_of_the_decision_bytes <= min(REQUEST_BYTES_MAX, 512 << 10)
    assert len(zlib.decompress(packed)) <= min(UNPACKED_BYTES_MAX, 4 << 20)


@pytest.mark.parametrize("script_set", [shipped(), small_set(1)], ids=["shipped", "small"])
def test_set_is_packed_with_shared_lines_whatever_its_size(script_set: bundle.ScriptSet) -> None:
    _layout, _reads, whole_scripts, *_ = msgspec.msgpack.decode(zlib.decompress(pack(script_set)))
    assert whole_scripts == []


@pytest.mark.parametrize("share", [0.0, 0.01, 0.5, 0.99])
def test_a_set_that_was_cut_short_is_refused(share: float) -> None:
    packed = pack(shipped())
    with pytest.raises(BundleError, match="not a packed script set"):
        unpack(packed[: int(share * len(packed))])


@pytest.mark.parametrize("end", [1, 2, 4])
def test_set_with_a_truncated_checksum_is_refused(end: int) -> None:
    with pytest.raises(BundleError, match="cut short"):
        unpack(pack(shipped())[:-end])


@pytest.mark.parametrize("packed", [b"no set", zlib.compress(b"\xc1"), zlib.compress(msgspec.msgpack.encode({}))])
def test_data_that_is_not_a_packed_set_is_refused(packed: bytes) -> None:
    with pytest.raises(BundleError, match="not a packed script set"):
        unpack(packed)


@pytest.mark.parametrize("forged", [replace(PUT, source=PUT.source + " "), replace(PUT, sha="0" * 40)])
def test_a_source_that_does_not_have_its_hash_is_refused_by_name(forged: bundle.LuaScript) -> None:
    scripts = {**shipped().scripts, "cache.put": forged}
    with pytest.raises(BundleError, match=r"^cache\.put: the source does not have the hash"):
        unpack(pack(replace(shipped(), scripts=scripts)))


def test_the_version_is_computed_and_not_believed() -> None:
    assert unpack(pack(replace(shipped(), version="0" * 12))).version == shipped().version


@pytest.mark.parametrize("changes", [{"scripts": {}}, {"layout": 99}, {"reads": ()}])
def test_a_set_without_scripts_or_that_cannot_read_what_it_writes_is_refused(changes: dict[str, object]) -> None:
    with pytest.raises(BundleError, match="empty, or of a layout it cannot read"):
        unpack(pack(replace(shipped(), **changes)))  # type: ignore[arg-type]


def test_decompression_bomb_is_refused_before_it_is_expanded() -> None:
    scripts = [replace(PUT, source=" " * (16 * UNPACKED_BYTES_MAX))]
    packed = zlib.compress(msgspec.msgpack.encode([shipped().layout, shipped().reads, scripts]))
    assert len(packed) < REQUEST_BYTES_MAX, "it would fit into the log"
    tracemalloc.start()
    try:
        with pytest.raises(BundleError, match="not a packed script set"):
            unpack(packed)
        assert tracemalloc.get_traced_memory()[1] < 3 * UNPACKED_BYTES_MAX
    finally:
        tracemalloc.stop()
