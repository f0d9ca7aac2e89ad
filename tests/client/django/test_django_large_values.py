"""Django's cache decompresses a large value once, for as long as the node sends the same bytes."""

import asyncio
import tracemalloc
import zlib
from unittest.mock import patch

import pytest
from simpul.django.cache import SimpulCache
from simpul.django.decompressed_values import BYTES_MAX, DecompressedValues

READS = {
    "get": lambda cache: cache.get("page"),
    "get_many": lambda cache: cache.get_many(["page"]).get("page"),
    "get_or_set": lambda cache: cache.get_or_set("page", None),
    "aget": lambda cache: asyncio.run(cache.aget("page")),
    "aget_many": lambda cache: asyncio.run(cache.aget_many(["page"])).get("page"),
}


def counting_decompressions():
    return patch.object(zlib, "decompress", wraps=zlib.decompress)


@pytest.mark.parametrize("read", READS.values(), ids=READS)
def test_large_value_is_decompressed_once_and_is_neither_shared_nor_stale(urls, name, read):
    params = {"KEY_PREFIX": name()}
    writer, first, second = (SimpulCache(url, params) for url in urls)
    page = bytearray(b"a" * 50_000)
    writer.set("page", page)
    with counting_decompressions() as decompress:
        read(first).clear()
        assert read(second) == page
    assert decompress.call_count == 1

    writer.set("page", page.upper())
    assert read(first) == page.upper()
    writer.delete("page")
    assert read(first) is None


@pytest.mark.parametrize("size_bytes", [4096, 1_000_000])
def test_decompressed_values_stay_within_their_memory_limit(size_bytes):
    values, compressed = DecompressedValues(), bytearray(zlib.compress(bytes(size_bytes)))
    tracemalloc.start()
    try:
        for number in range(2 * BYTES_MAX // size_bytes):
            values.decompress(f"{number:0500}", bytes(compressed))
        kept_bytes, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert BYTES_MAX / 2 < kept_bytes <= BYTES_MAX


def test_huge_or_often_replaced_value_evicts_no_other():
    values, page = DecompressedValues(), zlib.compress(b"page")
    values.decompress("page", page)
    assert values.decompress("huge", zlib.compress(bytes(BYTES_MAX), 1)) == bytes(BYTES_MAX)
    versions = [zlib.compress(letter * (BYTES_MAX // 10), 1) for letter in (b"a", b"b")]
    for compressed in versions * 6:
        values.decompress("replaced", compressed)
    with counting_decompressions() as decompress:
        assert values.decompress("page", page) == b"page"
    decompress.assert_not_called()


def test_read_does_not_wait_for_a_write_that_a_fork_or_signal_interrupted():
    values = DecompressedValues()
    with values._writing:
        assert values.decompress("page", zlib.compress(b"page")) == b"page"
