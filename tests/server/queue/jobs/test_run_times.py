"""How long steps ran."""

from simpul_server.limits import DELAY_MS_MAX, JOURNAL_BYTES_MAX, STEPS_MAX
from tests.harness.in_process.direct_jobs import deliver, find, start
from tests.harness.in_process.direct_node import DirectNode


async def test_run_times_are_found_as_run_ms_and_exported_as_until_ms(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    failure = {**delivery, "attempt": 1, "type": "E", "error": ""}
    await direct_node.ask("/queue/fail-step", **failure, name="failed", run_ms=7)
    await direct_node.ask("/queue/fail-step", **failure, name="retried", run_ms=8, retry_in_ms=0)
    following = [{"name": "untimed", "result": 2}, {"name": "retried", "result": 3, "run_ms": 3000}]
    await direct_node.ask("/queue/step", **delivery, name="quick", result=1, run_ms=0, following=following)
    journal = (await find(direct_node))["journal"]
    assert [step.get("run_ms") for step in journal["steps"]] == [7, 1, None, 3000]
    assert not any(step.get("until_ms") for step in journal["steps"])

    (exported,) = (await direct_node.ask("/queue/export", topic="t"))["messages"]
    assert [step.get("until_ms") for step in exported["journal"]["steps"]] == [7, 1, None, 3000]
    assert "run_ms" not in str(exported)
    await direct_node.ask("/queue/import", topic="copy", messages=[exported])
    assert (await find(direct_node, "copy"))["journal"] == journal


async def test_run_time_of_children_is_the_wait_for_them_and_outlasts_an_export(direct_node: DirectNode) -> None:
    request = {**await start(direct_node), "name": "c", "children_topic": "c", "count": 1}
    opened = (await direct_node.ask("/queue/children", **request, messages=[{"data": 1}]))["step"]
    await direct_node.ask("/queue/bury", **await deliver(direct_node, "c"))
    ended = (await direct_node.ask("/queue/children", **request))["step"]
    assert ended["run_ms"] == max(ended["at_ms"] - opened["at_ms"], 1)
    await direct_node.ask(
        "/queue/import", topic="copy", messages=(await direct_node.ask("/queue/export", topic="t"))["messages"]
    )
    assert (await find(direct_node, "copy"))["journal"]["steps"] == [ended]


async def test_run_times_do_not_count_towards_the_size_of_a_journal(direct_node: DirectNode) -> None:
    delivery = await start(direct_node)
    steps = [{"name": f"{number:03}", "result": "x" * 1000, "run_ms": DELAY_MS_MAX} for number in range(STEPS_MAX - 1)]
    for at in range(0, len(steps), 100):
        await direct_node.ask("/queue/step", **delivery, **steps[at], following=steps[at + 1 : at + 100])
    room = JOURNAL_BYTES_MAX - STEPS_MAX * len('.s000.done 1763890000456 0 ""') - 1000 * len(steps)
    last = {**delivery, "name": "end", "run_ms": DELAY_MS_MAX}
    assert (await direct_node.refusal("/queue/step", **last, result="x" * (room + 1))).code == "journal_full"
    await direct_node.ask("/queue/step", **last, result="x" * room)
    exported = await direct_node.ask("/queue/export", topic="t")
    assert (await direct_node.ask("/queue/import", topic="copy", messages=exported["messages"]))["stored"] == 1
