"""/queue/search and the descriptions of /queue/peek, through the operations and the real scripts."""

import asyncio
import json
from base64 import b64encode
from typing import Any

import pytest
from msgspec import Raw

from simpul_server.queue.admin import peek, search, search_text
from simpul_server.queue.calls import Call, call_of
from simpul_server.queue.records import message_of
from simpul_server.runtime.time_slices import TimeSlice
from tests.harness.in_process.direct_jobs import HOUR_MS, deliver, start
from tests.harness.in_process.direct_node import DirectNode


def job(*args: Any, **kwargs: Any) -> dict[str, Any]:
    return {"task": "fulfil", "args": args, "kwargs": kwargs}


def celery(body: Any, **headers: str) -> dict[str, Any]:
    encoded = b64encode(body if isinstance(body, bytes) else json.dumps(body).encode()).decode()
    return {"body": encoded, "headers": headers, "properties": {"body_encoding": "base64"}}


async def found(node: DirectNode, text: str, **more: Any) -> dict[str, str]:
    """The state of each match."""
    page = await node.ask("/queue/search", topic="t", text=text, **more)
    rest = await found(node, text, **more | {"cursor": page["cursor"]}) if page["cursor"] else {}
    return {match["id"]: match["state"] for match in page["messages"]} | rest


@pytest.mark.parametrize(
    ("data", "text"),
    [
        (job(4711, express=True), "fulfil(4711, express=True)"),
        ({"task": "ping"}, "ping()"),
        (job("Zoë😀", 'it\'s "true": [', {"a": None}), 'fulfil("Zoë😀", "it\'s \\"true\\": [", {"a": None})'),
        (job(10**25, "\\u00eb\n", to={"a": [1]}, b=2), f'fulfil({10**25}, "\\\\u00eb\\n", to={{"a": [1]}}, b=2)'),
        (job("ë" * 5000), 'fulfil("' + "ë" * 491 + "…"),
        (celery(b"\x80", task="t", argsrepr="(4711,)", kwargsrepr="{'to': {'a': 1}}"), "t(4711, to={'a': 1})"),
        (celery([["secret"], {}, {}], task="t", argsrepr="<hidden>"), "t(<hidden>)"),
        (celery(job(1, a=2) | {"id": "x", "eta": None}), "fulfil(1, a=2)"),
        (celery(b"[" * 100_000, task="t"), "t()"),
        (celery(b"not JSON"), None),
        ({"task": "paint", "room": 7}, None),
        ([1], None),
    ],
    ids=range(12),
)
def test_call_is_formatted_from_the_payload(data: Any, text: str | None) -> None:
    call = call_of(Raw(json.dumps(data)))
    assert (call and call.text) == text


async def test_search_finds_messages_in_every_state(direct_node: DirectNode) -> None:
    async def publish(name: str, **options: Any) -> None:
        await direct_node.ask("/queue/publish", topic="t", id=name, data=job(4711), keep_finished_ms=HOUR_MS, **options)

    await publish("done")
    await direct_node.ask("/queue/ack", **await deliver(direct_node))
    await publish("dead")
    await direct_node.ask("/queue/bury", **await deliver(direct_node), error="No Paper", reason="rejected")
    await publish("inflight", key="customer-7")
    await deliver(direct_node, visibility_ms=HOUR_MS)
    await publish("waiting", key="customer-7")
    await publish("delayed", delay_ms=HOUR_MS)
    await publish("ready")
    await publish("cancelled")
    await direct_node.ask("/queue/cancel", topic="t", id="cancelled")
    page = await direct_node.ask("/queue/search", topic="t", text="4711")
    assert (len(page["messages"]), page["scanned"], page["total"]) == (7, 7, 7)
    assert all((match["state"], match["call"]) == (match["id"], "fulfil(4711)") for match in page["messages"])
    assert set(await found(direct_node, "FULFIL", state="finished")) == {"done", "cancelled"}
    for state in ("done", "cancelled", "dead"):
        assert await found(direct_node, "fulfil", state=state) == {state: state}
    assert await found(direct_node, "fulfil", state="expired") == {}
    assert set(await found(direct_node, "customer-7")) == {"inflight", "waiting"}
    for text in ("no paper", "reject", "dea", "dead"):
        assert set(await found(direct_node, text)) == {"dead"}
    for text in ("args", ".*", "%d", "47?1", "\1dead", "dead\0done", "\0"):
        assert await found(direct_node, text) == {}


async def test_search_ignores_how_the_payload_spells_a_text(direct_node: DirectNode) -> None:
    name = 'Zoë😀 "a/b\\c"'
    payloads = [
        json.dumps(job(name)),
        json.dumps(job(name), ensure_ascii=False),
        json.dumps(job(name)).replace("00eb", "00EB").replace("Z", "\\u005a").replace("/", "\\/"),
        json.dumps(job("x" * 2000, to=[name.replace("ë", "e\u0308")])),
        json.dumps({name: 1}, indent=2),
        json.dumps(celery([[name], {}, {}], task="t", argsrepr="(...)")),
    ]
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": Raw(payload)} for payload in payloads])
    for text in (name, "ZOË", "Zoe\u0308"):
        assert len(await found(direct_node, text)) == len(payloads)


async def test_search_finds_arguments_as_lists_and_peek_print_them(direct_node: DirectNode) -> None:
    args = ["x" * 600, 7]
    kwargs = {"user_id": 4712, "to": 'Zoë "Z"', "city": "Ulm", "items": [1, None], "note": "a null, b"}
    payloads = {
        "job": job(*args, **kwargs),
        "celery": celery([args, kwargs, {}], task="fulfil", argsrepr="(...)", kwargsrepr="{...}"),
        "pickle": celery(b"\x80", task="fulfil", argsrepr=repr(args), kwargsrepr=repr(kwargs)),
        "plain": kwargs,
        "other": job(4712, user_id=47, then=12),
    }
    messages = [{"id": name, "data": Raw(json.dumps(data))} for name, data in payloads.items()]
    await direct_node.ask("/queue/publish", topic="t", messages=messages)
    expected = {
        "user_id=4712": "celery job pickle",
        "7, user_id=4712,": "celery job pickle",
        "items=[1, None]": "celery job pickle",
        "city='Ulm'": "celery pickle",
        'note="a null, b")': "celery job",
        r'to="Zoë \"Z\""': "celery job",
        '"user_id":4712': "celery job plain",
        '"user_id": 4712': "celery job plain",
        r'"to":"Zo\u00eb \"Z\""': "celery job plain",
        "[1,null]": "celery job plain",
        '7],"kwargs":{"user_id":4712': "job",
        "xx…": "job pickle",
        "a None": "",
        "user_id=47,12": "",
        r"\ud800 \x": "",
    }
    assert {text: " ".join(sorted(await found(direct_node, text))) for text in expected} == expected


async def test_search_finds_header_values_except_those_of_simpul_celery_and_tracing(direct_node: DirectNode) -> None:
    tracing = dict.fromkeys(("traceparent", "Baggage", "sentry-trace", "X-B3-TraceId"), "4712")
    own = dict.fromkeys(("parent-id", "scheduled-ms", "batch-total", "cleanup-name"), "4712")
    task = celery([[], {}, {}], task="t", tenant="Acmé", root_id="4712", **tracing)
    await direct_node.ask(
        "/queue/publish", topic="t", id="job", data=job(), headers={"tenant": "Acmé", **tracing, **own}
    )
    await direct_node.ask("/queue/publish", topic="t", id="celery", data=Raw(json.dumps(task)))
    assert set(await found(direct_node, "acmé")) == {"job", "celery"}
    assert await found(direct_node, "4712") == await found(direct_node, "tenant") == {}


async def test_search_finds_jobs_that_change_state_during_the_scan(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(search, "_CALLS_MAX", 1)
    jobs = [{"id": f"j{number}", "data": job(), "keep_finished_ms": HOUR_MS} for number in range(600)]
    await direct_node.ask("/queue/publish", topic="t", messages=jobs)
    assert (await direct_node.ask("/queue/search", topic="t", text="j5"))["messages"][0]["id"] == "j5"
    first = await direct_node.ask("/queue/search", topic="t", text="fulfil")
    assert first["scanned"] < 300
    taken = (await direct_node.ask("/queue/consume", topic="t", max=500))["messages"]
    await direct_node.ask("/queue/ack", topic="t", receipts=[message["receipt"] for message in taken[::2]])
    rest = await found(direct_node, "fulfil", cursor=first["cursor"])
    assert len({*rest, *(match["id"] for match in first["messages"])}) == 600
    assert (await direct_node.refusal("/queue/search", topic="t", text="a", cursor="abc")).code == "field_invalid"


async def test_search_by_key_reads_only_the_records_of_other_keys_and_counts_them_as_scanned(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    keys = {"mine": "é 7", "prefix": "é", "longer": "é 77", **{f"m{number}": "other" for number in range(300)}}
    messages = [{"id": name, "data": "é 7", "key": key} for name, key in keys.items()]
    await direct_node.ask("/queue/publish", topic="t", messages=[*messages, {"id": "keyless", "data": "é 7"}])
    read = []
    monkeypatch.setattr(search, "message_of", lambda record: read.append(record) or message_of(record))
    page = await direct_node.ask("/queue/search", topic="t", key="é 7")
    assert ([match["id"] for match in page["messages"]], page["scanned"], len(read)) == (["mine"], 304, 1)


async def test_search_of_a_subscription_is_paged_by_the_bytes_of_shared_payloads(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(search, "_CALLS_MAX", 1)
    assert (
        await direct_node.refusal("/queue/search", topic="t", subscription="s", text="x")
    ).code == "subscription_unknown"
    await direct_node.ask("/queue/subscribe", topic="t", subscription="s")
    await direct_node.ask("/queue/publish", topic="t", messages=[{"id": name, "data": "x" * 150_000} for name in "cab"])
    assert (await direct_node.ask("/queue/search", topic="t", subscription="s", text="x"))["scanned"] == 2
    assert set(await found(direct_node, "x", subscription="s")) == set("abc")


@pytest.mark.parametrize(("sorted_max", "expected"), [(10, "edcba"), (4, "dcbae")])
async def test_newest_finished_jobs_come_first_whatever_their_retention(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch, sorted_max: int, expected: str
) -> None:
    monkeypatch.setattr(peek, "_SORTED_MAX", sorted_max)
    monkeypatch.setattr(peek, "_TIMES_PER_CALL", 2)
    request: dict[str, Any] = {"topic": "t", "state": "finished", "newest_first": True, "max": 3}
    await direct_node.ask("/queue/publish", topic="t", data="ready")
    empty = await direct_node.ask("/queue/peek", **request)
    assert (empty["messages"], empty["next"]) == ([], None)
    done = {"state": "finished", "ended": "done", "published_ms": 1, "data": 0}
    jobs = [
        done | {"id": name, "finished_ms": 1 + at, "until_ms": empty["now_ms"] + (9 - at) * HOUR_MS}
        for at, name in enumerate("abcde")
    ]
    await direct_node.ask("/queue/import", topic="t", messages=jobs)
    names, offset = "", 0
    while offset is not None:
        page = await direct_node.ask("/queue/peek", **request, offset=offset)
        names, offset = names + "".join(message["id"] for message in page["messages"]), page["next"]
    assert names == expected
    assert (await direct_node.refusal("/queue/peek", topic="t", newest_first=True)).code == "field_invalid"


async def test_peek_describes_what_a_job_waits_for_only_if_asked(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    await direct_node.ask("/queue/step", **delivery, name="charge", result=1)
    await direct_node.ask("/queue/suspend", **delivery, name="approved", kind="wait")
    (described,) = (await direct_node.ask("/queue/peek", topic="t", ids=["unknown", "j"], describe=True))["messages"]
    assert [step["name"] for step in described.pop("waits")] == ["approved"]
    assert (await direct_node.ask("/queue/peek", topic="t", state="delayed"))["messages"] == [described]


async def test_search_finds_a_job_by_the_error_of_the_step_that_it_retries(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    failure = {"attempt": 1, "type": "OSError", "error": 'no "label"' + "." * 600, "retry_in_ms": HOUR_MS}
    await direct_node.ask("/queue/fail-step", **delivery, name="ship", **failure)
    await direct_node.ask("/queue/step", **delivery, name="charge", result="paid")
    await direct_node.ask("/queue/suspend", **delivery, name="ship", kind="retry")
    assert await found(direct_node, 'OSError: no "label"') == {"j": "delayed"}
    assert await found(direct_node, "paid") == {}


async def test_matches_in_other_states_do_not_end_a_search_page(direct_node: DirectNode) -> None:
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": job()}] * 600)
    page = await direct_node.ask("/queue/search", topic="t", text="fulfil", state="dead")
    assert (page["messages"], page["cursor"]) == ([], None)


async def test_search_and_describe_yield_to_the_event_loop_between_payloads(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    events = list[str]()

    def record(data: Raw) -> Call | None:
        events.append("payload")
        asyncio.get_running_loop().call_soon(events.append, "other request")
        return call_of(data)

    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": job()}] * 3)
    monkeypatch.setattr(TimeSlice, "is_over", True)
    for module in (peek, search_text):
        monkeypatch.setattr(module, "call_of", record)
    await direct_node.ask("/queue/peek", topic="t", describe=True)
    await found(direct_node, "fulfil")
    assert events == ["payload", "other request"] * 9


async def test_search_for_none_does_not_format_calls_with_another_null_argument(
    direct_node: DirectNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    await direct_node.ask("/queue/publish", topic="t", data=job(user_id=7, coupon=None))
    assert await found(direct_node, "coupon=None")
    monkeypatch.delattr(Call, "text")
    assert await found(direct_node, "user_id=None") == {}
