"""How long steps ran."""

from simpul_server.limits import DELAY_MS_MAX, JOURNAL_BYTES_MAX, STEPS_MAX
from tests.harness.direct_jobs import deliver, find, start
from tests.harness.direct_node import DirectNode


async def test_run_times_are_found_as_run_ms_and_exported_as_until_ms(node: DirectNode) -> None:
    delivery = await start(node)
    failure = {**delivery, "attempt": 1, "type": "E", "error": ""}
    await node.ask("/queue/fail-step", **failure, name="failed", run_ms=7)
    await node.ask("/queue/fail-step", **failure, name="retried", run_ms=8, retry_in_ms=0)
    following = [{"name": "untimed", "result": 2}, {"name": "retried", "result": 3, "run_ms": 3000}]
    await node.ask("/queue/step", **delivery, name="quick", result=1, run_ms=0, following=following)
    journal = (await find(node))["journal"]
    assert [step.get("run_ms") for step in journal["steps"]] == [7, 1, None, 3000]
    assert not any(step.get("until_ms") for step in journal["steps"])

    (exported,) = (await node.ask("/queue/export", topic="t"))["messages"]
    assert [step.get("until_ms") for step in exported["journal"]["steps"]] == [7, 1, None, 3000]
    assert "run_ms" not in str(exported)
    await node.ask("/queue/import", topic="copy", messages=[exported])
    assert (await find(node, "copy"))["journal"] == journal


async def test_run_time_of_children_is_the_wait_for_them_and_outlasts_an_export(node: DirectNode) -> None:
    request = {**await start(node), "name": "c", "children_topic": "c", "count": 1}
    opened = (await node.ask("/queue/children", **request, messages=[{"data": 1}]))["step"]
    await node.ask("/queue/bury", **await deliver(node, "c"))
    ended = (await node.ask("/queue/children", **request))["step"]
    assert ended["run_ms"] == max(ended["at_ms"] - opened["at_ms"], 1)
    await node.ask("/queue/import", topic="copy", messages=(await node.ask("/queue/export", topic="t"))["messages"])
    assert (await find(node, "copy"))["journal"]["steps"] == [ended]


async def test_run_times_do_not_count_towards_the_size_of_a_journal(node: DirectNode) -> None:
    delivery = await start(node)
    steps = [{"name": f"{number:03}", "result": "x" * 1000, "run_ms": DELAY_MS_MAX} for number in range(STEPS_MAX - 1)]
    for at in range(0, len(steps), 100):
        await node.ask("/queue/step", **delivery, **steps[at], following=steps[at + 1 : at + 100])
    room = JOURNAL_BYTES_MAX - STEPS_MAX * len('.s000.done 1763890000456 0 ""') - 1000 * len(steps)
    last = {**delivery, "name": "end", "run_ms": DELAY_MS_MAX}
    assert (await node.refusal("/queue/step", **last, result="x" * (room + 1))).code == "journal_full"
    await node.ask("/queue/step", **last, result="x" * room)
    exported = await node.ask("/queue/export", topic="t")
    assert (await node.ask("/queue/import", topic="copy", messages=exported["messages"]))["stored"] == 1
