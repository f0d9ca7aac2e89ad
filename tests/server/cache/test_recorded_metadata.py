"""What an entry records about its value, through a node: its tags, its maker and its notes."""

import pytest

from simpul_server.error_registry import FieldInvalid, PayloadTooLarge
from simpul_server.limits import PAYLOAD_BYTES_MAX

CHANGES = {"/cache/increment": {}, "/cache/expire": {"ttl_ms": 600_000}, "/cache/touch": {"ttl_ms": 600_000}}


@pytest.mark.parametrize("tags", [{}, {"tags": []}], ids=["no tags", "empty list"])
@pytest.mark.parametrize("path", CHANGES)
async def test_value_keeps_its_tags_and_they_last_as_long_as_it_does(direct_node, path, tags):
    await direct_node.ask("/cache/put", key="k", value=1, ttl_ms=60_000, tags=["user 7", "shop"])
    await direct_node.ask(path, key="k", request_id="change", **CHANGES[path], **tags)
    partition = direct_node.caches.keys.partition_of(b"k")
    tag_ms = direct_node.link.ask("PTTL", partition.tag + b"shop")
    assert (tag_ms > 60_000) == ("ttl_ms" in CHANGES[path])
    assert (await direct_node.ask("/cache/invalidate", tag="user 7"))["invalidated"] == 1


async def test_every_read_returns_the_maker_and_the_notes(direct_node):
    direct_node.caches.subscribe()
    metadata = {"maker": 7, "notes": {"zone": "Europe/Rome"}}
    await direct_node.ask("/cache/put", key="k", value="9:00", tags=["t"], **metadata)
    direct_node.subscriber.deliver()
    reads = [await direct_node.ask("/cache/get", key="k", **options) for options in ({}, {}, {"fill_ms": 1000})]
    for keys in (["k"], ["k", *map(str, range(40))]):
        reads.append((await direct_node.ask("/cache/mget", keys=keys, consistency="strong"))["entries"][0])
    for read in reads:
        assert {field: read[field] for field in ("value", *metadata)} == {"value": "9:00", **metadata}
    assert (await direct_node.ask("/cache/wait", keys=["k"]))["changed"][0]["notes"] == metadata["notes"]


@pytest.mark.parametrize("evictable", [False, True])
async def test_each_value_of_an_mput_keeps_its_own_notes(direct_node, evictable):
    notes = {"{p}rome": {"zone": "Europe/Rome"}, "{p}null": None, "{p}last": [1], "other partition": "é"}
    items = [{"key": "{p}plain", "value": 0, "ttl_ms": 60_000}]
    items += [{"key": key, "value": key, "ttl_ms": 60_000, "notes": given} for key, given in notes.items()]
    await direct_node.ask("/cache/mput", items=items, evictable=evictable)
    read = await direct_node.ask("/cache/mget", keys=[item["key"] for item in items], consistency="strong")
    stored = [(entry["value"], entry.get("notes")) for entry in read["entries"]]
    assert stored == [(0, None), *notes.items()]


async def test_mput_with_notes_checks_versions_and_is_repeated_with_its_request_id(direct_node):
    version = (await direct_node.ask("/cache/put", key="{p}old", value=0))["version"]
    items = [{"key": key, "value": 1, "if_version": 0, "notes": 2} for key in ("{p}old", "{p}new")]
    first = await direct_node.ask("/cache/mput", items=items, request_id="r")
    assert first["results"] == [{"ok": False, "version": version}, {"ok": True, "version": version + 1}]
    assert await direct_node.ask("/cache/mput", items=items, request_id="r") == first


async def test_notes_share_the_limit_of_their_value(direct_node):
    half = "x" * (PAYLOAD_BYTES_MAX // 2)
    item = {"key": "k", "value": half, "notes": half}
    with pytest.raises(PayloadTooLarge):
        await direct_node.ask("/cache/put", **item)
    with pytest.raises(PayloadTooLarge):
        await direct_node.ask("/cache/mput", items=[item])


@pytest.mark.parametrize("field", ["maker", "notes"])
async def test_absence_record_has_no_metadata(direct_node, field):
    with pytest.raises(FieldInvalid):
        await direct_node.ask("/cache/put", key="k", negative_ttl_ms=1000, **{field: 7})
