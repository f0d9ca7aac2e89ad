"""A topic is exported and imported without losing a field, whatever happens meanwhile."""

import io
import json
from collections.abc import Callable

import pytest
from simpul import AsyncSimpul, Simpul, SimpulError

from tests.client.queue.topic_contents import drained, exported, messages_in
from tests.harness.support import NodeProcess

Name = Callable[[], str]
EXACT = b'{ "big": 12345678901234567890123,\r\n  "rate": 1.50, "s": "\\u00e9\xe2\x80\xa8" }'
HOUR = 3600


def test_import_of_a_topic_without_key_hold_does_not_turn_it_off(sp: Simpul, name: Name) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    old.publish(1, key="k")
    new.configure(key_hold="while_running")
    new.import_from(io.BytesIO(exported(old)))
    assert new.status().settings["key_hold"] == "while_running"


def test_every_field_arrives(sp: Simpul, name: Name, nodes: list[NodeProcess]) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    old.configure(max_deliveries=7, rate=5000, per=60)
    old.publish("bad", id="dead", key="k", priority=3, headers={"a": "ö"}, ttl=HOUR, keep=HOUR)
    old.consume()[0].nack(0, error="KeyError: 'customer'")
    old.consume()[0].bury("no such customer", traceback="line 1\nline 2")
    old.publish(1, id="done", keep=HOUR)
    old.consume()[0].ack(result={"n": 3})
    old.publish_many([1, 2], ids=["retried", "behind"], key="k")
    (retried,) = old.consume()
    retried.extend(60, progress={"step": 2})
    retried.nack(HOUR, error="later")
    old.publish(1, id="due", key="other", delay=HOUR, ttl=2 * HOUR, keep=0)
    old.publish(1, id="cancelled", keep=HOUR)
    old.cancel("cancelled")
    old.publish(1, id="urgent", priority=9)
    nodes[0].post("/queue/publish", b'{"topic":"%b","id":"exact","data":%b}' % (old.name.encode(), EXACT))
    old.schedule("nightly", {"a": 1}, cron="0 3 1 1 *", time_zone="Europe/Berlin", key="s", headers={"h": "1"}, ttl=9)
    old.schedule("rests", 2, every=60, paused=True)
    lasting, passing = old.subscribe("lasting"), old.subscribe("passing", idle=HOUR)
    lasting.configure(max_deliveries=2)
    old.publish_many(["both", "one"], ids=["both", "one"])
    passing.purge(ids=["one"])
    old.pause(consume=False)

    text = exported(old)
    summary = new.import_from(io.BytesIO(text))
    assert (summary.messages, summary.subscriptions, summary.schedules, summary.is_paused) == (11, 2, 2, True)
    assert exported(new).replace(new.name.encode(), old.name.encode()) == text
    assert b'"idle_ms":3600000' in text
    for one in messages_in(text)[:8]:
        before, after = (nodes[0].post("/queue/find", {"topic": t.name, "id": one["id"]}).json for t in (old, new))
        assert {**after, "now_ms": 0, "ahead": 0} == {**before, "now_ms": 0, "ahead": 0}
    assert EXACT in nodes[0].post("/queue/find", {"topic": new.name, "id": "exact"}).body
    audit = nodes[0].get("/audit").body
    assert (b"/queue/import" in audit, b"12345678901234567890123" in audit) == (True, False)
    assert (new.schedules(), new.status().settings) == (old.schedules(), old.status().settings)
    nodes[0].post("/queue/kick", {"topic": new.name, "ids": ["retried"]})
    assert drained(new) == ["urgent", "exact", "retried", "behind"]
    assert (new.redrive(force=True), drained(new), new.find("dead").state) == (1, ["dead"], "done")
    assert drained(sp.topic(new.name, subscription="passing")) == ["both"]
    assert [one.data for one in sp.topic(new.name, subscription="lasting").consume(2)] == ["both", "one"]


def test_export_counts_state_that_it_cannot_carry_over_and_loses_no_message(
    sp: Simpul, name: Name, nodes: list[NodeProcess]
) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    members = [{"id": one, "data": 1} for one in ("runs", "stops")]
    nodes[0].ok("/queue/batch", topic=old.name, messages=members, then={"id": "then", "data": 1})
    old.consume(2)
    old.cancel("stops")
    file = io.BytesIO()
    summary = old.export_to(file)
    assert (summary.inflight, summary.cancelling, summary.in_batches, summary.after_batches, summary.was_paused) == (
        1,
        1,
        2,
        1,
        False,
    )
    new.import_from(io.BytesIO(file.getvalue()))
    assert {one.id for one in new.peek("dead")} == {"stops", "then"}
    assert [(one.id, one.attempt) for one in new.consume(9)] == [("runs", 2)]


def test_no_message_is_missed_and_keys_keep_their_order_while_messages_move(sp: Simpul, name: Name, nodes) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    keyed, plain, late = ([f"{kind}{number}" for number in range(250)] for kind in "kpl")
    old.publish_many(range(250), ids=keyed, key="k")
    old.publish_many(range(250), ids=plain)
    old.publish_many(range(250), ids=late, key="k", delay=HOUR)
    gone = []

    def move(_: int) -> None:
        nodes[0].ok("/queue/kick", topic=old.name, max=30)
        gone.extend(one.id for one in old.peek(max=10))
        old.purge(ids=gone[-10:])

    new.import_from(io.BytesIO(exported(old, progress=move)))
    nodes[0].ok("/queue/kick", topic=new.name)
    arrived = [one["id"] for one in messages_in(exported(new)) if one["id"] not in gone]
    assert [one for one in arrived if one in plain] == [one for one in plain if one not in gone]
    assert [one for one in arrived if one not in plain] == [one for one in keyed + late if one not in gone]


@pytest.mark.anyio
async def test_an_interrupted_import_delivers_nothing_and_is_repeated(sp: Simpul, name: Name, urls: list[str]) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    ids = [one.id for one in old.publish_many(range(150))]
    lines = exported(old).splitlines(keepends=True)
    async with AsyncSimpul(urls) as own:
        with pytest.raises(ValueError, match="cut off after line 122"):
            await own.topic(new.name).import_from(io.BytesIO(b"".join(lines[:122])))
        assert new.consume() == []
        summary = await own.topic(new.name).import_from(io.BytesIO(b"".join(lines)))
    assert (summary.messages, summary.present) == (50, 100)
    assert drained(new) == ids


HEAD = '{"simpul_export":1}\n\n{"queue":{"subscription":null,"settings":{}}}\n'
END = '{"end":1}\n'


def line(**fields) -> str:
    message = {"id": "a", "state": "ready", "published_ms": 5, "data": "Köln", **fields}
    return json.dumps({"message": message}, ensure_ascii=False) + "\n"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_file_saved_on_windows_is_imported_and_skipped_messages_are_reported(
    sp: Simpul, name: Name, encoding: str
) -> None:
    topic = sp.topic(name())
    topic.publish("mine", id="b")
    text = HEAD + line() + line(id="b") + line(id="c", expires_ms=6) + END
    summary = topic.import_from(io.BytesIO(text.replace("\n", "\r\n").encode(encoding)))
    assert (summary.messages, summary.taken_ids, summary.expired) == (1, ["b"], 1)
    assert [one.data for one in topic.peek()] == ["mine", "Köln"]


def test_wait_for_several_signals_survives_an_export(sp: Simpul, name: Name, nodes: list[NodeProcess]) -> None:
    old, new, file = sp.topic(name()), sp.topic(name()), io.BytesIO()
    old.publish(1, id="j")
    receipt = old.consume()[0].receipt
    nodes[0].ok("/queue/suspend", topic=old.name, receipt=receipt, name="any", kind="wait", signals=["a", "b"])
    old.export_to(file)
    new.import_from(io.BytesIO(file.getvalue()))
    nodes[0].ok("/queue/signal", topic=new.name, id="j", name="b")
    assert nodes[0].ok("/queue/find", topic=new.name, id="j")["journal"]["steps"][0]["signal"] == "b"


@pytest.mark.parametrize(
    ("operation", "fields"),
    [
        ("on-failure", {"message": {"data": None}}),
        ("fail-step", {"attempt": 1, "type": "OSError", "error": "down"}),
        ("children", {"children_topic": "unused", "count": 0}),
    ],
)
def test_cleanups_failed_steps_and_children_survive_an_export(
    sp: Simpul, name: Name, nodes: list[NodeProcess], operation: str, fields: dict[str, object]
) -> None:
    old, new, file = sp.topic(name()), sp.topic(name()), io.BytesIO()
    old.publish(1, id="j")
    nodes[0].ok(f"/queue/{operation}", topic=old.name, receipt=old.consume()[0].receipt, name="a", **fields)
    old.export_to(file)
    assert b"simpul-journal" not in file.getvalue()
    new.import_from(io.BytesIO(file.getvalue()))
    before, after = (nodes[0].ok("/queue/find", topic=topic.name, id="j")["journal"] for topic in (old, new))
    assert after == before


def test_bad_input_is_refused_with_its_line(sp: Simpul, name: Name) -> None:
    topic = sp.topic(name())
    for text, said in {
        "": "is empty",
        '{"to":"ada"}\n': "line 1 is not the beginning of an export",
        '{"simpul_export":9}\n': "format 9, and this release reads up to 8",
        '{"simpul_export":"1"}\n': 'line 1: simpul_export is "1", but must be an integer from 1 to 8, without quotes',
        '{"simpul_export":0}\n': "simpul_export is 0, but must be an integer",
        '{"simpul_export":1.5}\n': "simpul_export is 1.5, but must be an integer",
        '{"simpul_export":null}\n': "simpul_export is null, but must be an integer",
        '{"simpul_export":1}\n' + line(): "line 2: a line with `queue` must come before",
        HEAD + line()[:30]: "line 4 is not a valid export line",
        HEAD + "{}\n": "line 4 must have exactly one",
        HEAD + line(prority=1): "line 4 .*prority",
        HEAD + line() + line(priority=10) + END: "line 5: .*priority",
        HEAD + line() + line(key="a\0") + END: "line 5: .*key",
        HEAD + line(state="delayed") + END: "line 4: .*until_ms",
        HEAD + line(headers={"dead-attempts": "x"}) + END: "line 4: .*dead-attempts",
        HEAD + line(data="x" * 1_100_000) + END: "line 4: .*data",
        HEAD.replace("{}", '{"rate":-1}'): "line 3: .*rate",
        HEAD + END + HEAD: "line 5 follows the end",
    }.items():
        with pytest.raises((ValueError, SimpulError), match=said):
            topic.import_from(io.BytesIO(text.encode()))
    with pytest.raises(ValueError, match="line 4 is not UTF-8"):
        topic.import_from(io.BytesIO((HEAD + line()).encode("cp1252")))
    assert topic.peek() == []


def test_export_file_carries_the_notes_of_messages_and_schedules(
    sp: Simpul, name: Name, nodes: list[NodeProcess]
) -> None:
    old, new = sp.topic(name()), sp.topic(name())
    nodes[0].ok("/queue/publish", topic=old.name, data=1, notes=["message"])
    nodes[0].ok("/queue/schedule", topic=old.name, name="s", cron="0 3 1 1 *", data=1, notes=["schedule"])
    new.import_from(io.BytesIO(exported(old)))

    text = exported(new)
    assert b'"notes":["message"]' in text.replace(b" ", b"")
    assert b'"notes":["schedule"]' in text.replace(b" ", b"")
