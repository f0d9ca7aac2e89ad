"""Each repair command, on a job in each state, in each kind of topic: the response agrees with what is delivered later.

A cell prepares the job `j`, sends one command to its topic, and drains all queues before and after a redrive.
Each command is also judged under the CONDITIONS, which involve other topics and other jobs.
A refusal must leave the whole state of every topic as it was, settings included.
"""

import itertools
import re
from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple, get_args, get_type_hints

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.operation import operations_in
from simpul_server.api.scope import Access, Need, Scope
from simpul_server.duties.queues import ProcessDueQueues
from simpul_server.duties.scheduler import DutyAssignment
from simpul_server.error_registry import FieldMissing, MessageUnknown, ScopeMissing, TopicFull, TopicPaused
from simpul_server.queue.jobs.find import Found
from tests.harness.in_process.direct_jobs import HOUR_MS
from tests.harness.in_process.direct_node import DirectNode
from tests.harness.suite.release_tier import cases

RUNS, DEAD, NEVER = "runs", "runs after a redrive", "never runs"
KEPT = {"keep_finished_ms": HOUR_MS}
KINDS: dict[str, dict[str, Any]] = {
    "plain": {},
    "kept": KEPT,
    "key_hold": {"key_hold": "while_running"},
    "dead-letter topic": {},
    "kept, dead-letter topic": KEPT,
    "subscription": KEPT,
}
STATES = {
    "ready": RUNS,
    "delayed": RUNS,
    "sleeping": RUNS,
    "waiting": RUNS,
    "inflight": RUNS,
    "cancelling": NEVER,
    "dead": DEAD,
    "done": NEVER,
    "cancelled": NEVER,
    "expired": NEVER,
}
"""What happens to the job without a command."""
ENDED = ("done", "cancelled", "expired")
DELAYED = ("delayed", "sleeping")
RESTING = tuple(state for state in STATES if state not in ("inflight", "cancelling"))


class Command(NamedTuple):
    operation: str
    fields: dict[str, Any]
    reports_job: Callable[[Any], Any]
    """Whether the response says that the command has applied to the job."""
    applies_to: tuple[str, ...]
    fate: str | None = None
    """What then happens to the job; None if that does not change."""


def purge(applies_to: tuple[str, ...], **fields: Any) -> Command:
    return Command("purge", fields, lambda response: response["purged"], applies_to, NEVER)


def redrive(**fields: Any) -> Command:
    return Command("redrive", fields, lambda response: response["redriven"], ("dead",), RUNS)


def rerun(fate: str | None, **fields: Any) -> Command:
    applies_to = ("ready", *DELAYED, "waiting", "dead", "done")
    fields |= {"ids": ["j"], "step": "price"}
    return Command("rerun", fields, lambda response: not response["jobs"][0]["reason"], applies_to, fate)


COMMANDS = {
    "find": Command("find", {"id": "j"}, lambda response: response["id"], tuple(STATES)),
    "search by key": Command("search", {"key": "k", "text": "target"}, lambda page: page["messages"], tuple(STATES)),
    "dead groups": Command("dead-groups", {}, lambda response: response["total"], ("dead",)),
    "cancel": Command(
        "cancel",
        {"id": "j"},
        lambda response: response["cancelled"],
        tuple(state for state in STATES if state not in ("done", "expired")),
        NEVER,
    ),
    "signal": Command(
        "signal",
        {"id": "j", "name": "go"},
        lambda response: response["outcome"] == "stored",
        tuple(state for state in STATES if state not in ENDED),
    ),
    "pause": Command(
        "pause", {"consume": True}, lambda response: response["settings"]["paused_out"], tuple(STATES), NEVER
    ),
    "resume": Command(
        "pause", {"consume": False}, lambda response: not response["settings"]["paused_out"], tuple(STATES)
    ),
    "kick": Command("kick", {"ids": ["j"]}, lambda response: response["kicked"], DELAYED),
    "kick all": Command("kick", {}, lambda response: response["kicked"], DELAYED),
    "purge by id": purge(RESTING, ids=["j"]),
    "purge by id if dead": purge(("dead",), ids=["j"], state="dead"),
    "purge by id if delayed": purge(DELAYED, ids=["j"], state="delayed"),
    "purge by id if finished": purge(ENDED, ids=["j"], state="finished"),
    "purge ready": purge(("ready",), state="ready"),
    "purge delayed": purge(DELAYED, state="delayed"),
    "purge waiting": purge(("waiting",), state="waiting"),
    "purge dead": purge(("dead",), state="dead"),
    "purge finished": purge(ENDED, state="finished"),
    "redrive": redrive(),
    "redrive by id": redrive(ids=["j"]),
    "restart": redrive(ids=["j"], restart=True),
    "rerun": rerun(RUNS),
    "dry rerun": rerun(None, dry_run=True),
}
NOT_REPAIRS = {"configure-keys", "delete", "settings", "unsubscribe"}


async def export(node: DirectNode, topic: str, subscription: str | None = None) -> list[Any]:
    """Each message once. One whose state has changed, as by a claim, may be exported twice."""
    messages, cursor = dict[str, Any](), ""
    while cursor is not None:
        page = await node.ask("/queue/export", topic=topic, subscription=subscription, cursor=cursor)
        messages |= {message["id"]: message for message in page["messages"]}
        cursor = page["cursor"]
    return list(messages.values())


async def whole_state(node: DirectNode, *topics: str) -> list[Any]:
    """The settings, pauses, counters and messages of these topics and of their subscriptions."""
    queues = []
    for topic in topics:
        for subscription in (None, *(await node.ask("/queue/{topic}", topic=topic))["subscriptions"]):
            state = await node.ask("/queue/{topic}", topic=topic, subscription=subscription or "")
            ageless = {name: value for name, value in state.items() if not name.endswith(("_ms", "child_check"))}
            queues.append((ageless, await export(node, topic, subscription)))
    return queues


class Cell:
    def __init__(self, node: DirectNode, kind: str, state: str) -> None:
        self.node, self.kind, self.state = node, kind, state
        self.topic = f"{kind}: {state}"
        self.subscription = "s" if kind == "subscription" else None
        self.grave = f"grave of {self.topic}" if "dead-letter topic" in kind else None
        self.receipt_in_flight = None

    async def ask(self, operation: str, **fields: Any) -> Any:
        """A request to the queue that delivers the job."""
        return await self.node.ask(f"/queue/{operation}", topic=self.topic, subscription=self.subscription, **fields)

    async def deliver(self, name: str, data: str) -> Any:
        await self.node.ask("/queue/publish", topic=self.topic, id=name, key="k", data=data)
        return (await self.ask("consume", visibility_ms=HOUR_MS))["receipt"]

    async def configure(self) -> None:
        if self.subscription:
            await self.ask("subscribe")
        await self.ask("settings", dead_letter_topic=self.grave, **KINDS[self.kind])

    async def prepare(self) -> None:
        await self.configure()
        if self.state == "expired":
            await self.node.ask("/queue/publish", topic=self.topic, id="j", key="k", data="target", ttl_ms=1)
            while (found := await self.ask("find", id="j"))["now_ms"] <= found["expires_ms"]:
                pass
            assert await self.drain() == 0
            return
        receipt = await self.deliver("j", "target")
        await self.ask("step", receipt=receipt, name="price", result=1)
        match self.state:
            case "inflight" | "cancelling":
                self.receipt_in_flight = receipt
            case "ready" | "delayed" | "cancelled":
                await self.ask("nack", receipt=receipt, delay_ms=0 if self.state == "ready" else HOUR_MS)
            case "sleeping":
                await self.ask("suspend", receipt=receipt, name="nap", kind="sleep", duration_ms=HOUR_MS)
            case "done":
                await self.ask("ack", receipt=receipt)
            case "dead" | "waiting":
                await self.ask("bury", receipt=receipt)
        if self.state in ("cancelling", "cancelled"):
            await self.ask("cancel", id="j")
        elif self.state == "waiting":
            self.receipt_in_flight = await self.deliver("holder", "other")
            await self.ask("redrive", force=True)
        elif self.state == "dead" and self.grave:
            await self.node.queues.moves.send_dead(self.node.queues.topics.get(self.topic), self.grave)

    async def send(self, command: Command) -> tuple[bool, Any]:
        """Whether the response reports the job, and its field `elsewhere`."""
        try:
            response = await self.node.ask(f"/queue/{command.operation}", topic=self.topic, **command.fields)
        except MessageUnknown as error:
            return False, error.fields.get("elsewhere", {})
        return bool(command.reports_job(response)), response.get("elsewhere", {})

    async def drain(self) -> int:
        """How often the job is delivered."""
        ids = []
        while (delivery := await self.ask("consume"))["message"]:
            ids.append(delivery["id"])
            await self.ask("ack", receipt=delivery["receipt"])
        return ids.count("j")

    async def fate(self, *, force: bool = False) -> str:
        if self.receipt_in_flight:
            await self.ask("nack", receipt=self.receipt_in_flight, delay_ms=0)
        await self.ask("kick")
        before = await self.drain()
        if self.grave:
            await self.node.ask("/queue/redrive", topic=self.grave, force=force)
        else:
            await self.ask("redrive", force=force)
        return {(1, 0): RUNS, (0, 1): DEAD, (0, 0): NEVER}[before, await self.drain()]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", cases(COMMANDS, in_ci=["find", "cancel", "resume", "kick", "purge by id", "redrive", "rerun"])
)
async def test_response_of_repair_agrees_with_later_deliveries(direct_node: DirectNode, name: str) -> None:
    command = COMMANDS[name]
    for kind, (state, untouched) in itertools.product(KINDS, STATES.items()):
        cell = Cell(direct_node, kind, state)
        await cell.prepare()
        is_reported, elsewhere = await cell.send(command)
        fate = await cell.fate()
        if cell.subscription and name == "resume":
            assert (elsewhere, fate) == ({}, untouched), cell.topic
        elif cell.subscription:
            assert (elsewhere.get("subscriptions"), fate) == (["s"], untouched), cell.topic
        elif cell.grave and state == "dead" and command.operation != "pause":
            assert fate == DEAD
            if is_reported or state in command.applies_to:
                assert elsewhere.get("dead_letter_topic") == cell.grave
        else:
            is_gone = state in ENDED and KINDS[kind] != KEPT and command.operation != "pause"
            assert is_reported == (state in command.applies_to and not is_gone), cell.topic
            assert fate == (command.fate if is_reported and command.fate else untouched), cell.topic
            if not cell.grave or (is_reported and name != "search by key"):
                assert not elsewhere, cell.topic


@pytest.mark.slow
@pytest.mark.parametrize("kind", [kind for kind in KINDS if "dead-letter topic" not in kind])
async def test_export_changes_nothing_and_the_imported_job_has_the_same_fate(
    direct_node: DirectNode, kind: str
) -> None:
    for state, untouched in STATES.items():
        original, copy = Cell(direct_node, kind, state), Cell(direct_node, kind, f"copy of {state}")
        await original.prepare()
        await copy.configure()
        messages = await export(direct_node, original.topic, original.subscription)
        assert await original.fate() == untouched, state

        empty = await whole_state(direct_node, copy.topic)
        without_time = {"id": "bad", "state": "delayed", "published_ms": 1, "data": 0}
        with pytest.raises(FieldMissing) as refused:
            await copy.ask("import", messages=[*messages, without_time])
        assert "Nothing was changed" in refused.value.action
        assert await whole_state(direct_node, copy.topic) == empty, state

        assert (await copy.ask("import", messages=messages))["stored"] == len(messages), state
        imported = await whole_state(direct_node, copy.topic)
        assert (await copy.ask("import", messages=messages))["present"] == len(messages), state
        assert await whole_state(direct_node, copy.topic) == imported, state
        is_buried = state == "cancelling"  # by the import, so it has no position in its key
        assert await copy.fate(force=is_buried) == (DEAD if is_buried else untouched), state


class ShopKey(Caller):
    access = Access("shop", [Scope(f"queue:{verb}", "shop/") for verb in ("read", "publish", "manage")])


class Scene:
    """The topic shop/t with the job `j`, beside the topics of the team hr/. Requests of the set-up may do anything."""

    TOPICS = ("shop/t", "grave", "hr/t", "hr/c", "hr/grave")

    def __init__(self, node: DirectNode) -> None:
        self.node = node

    async def ask(self, operation: str, topic: str = "shop/t", **fields: Any) -> Any:
        return await self.node.ask(f"/queue/{operation}", topic=topic, **fields)

    async def start(self, topic: str = "shop/t", job_id: str = "j", **queue: Any) -> dict[str, Any]:
        await self.ask("publish", topic, id=job_id, key="k" if job_id == "j" else None, data="target", **KEPT)
        taken = await self.ask("consume", topic, visibility_ms=HOUR_MS, **queue)
        delivery = {"topic": topic, "receipt": taken["receipt"], **queue}
        await self.ask("step", **delivery, name="price", result=1)
        return delivery

    async def die_into(self, grave: str, topic: str = "shop/t", job_id: str = "j", **queue: Any) -> str:
        """Returns the id of the letter."""
        await self.ask("settings", topic, dead_letter_topic=grave, **queue)
        await self.ask("bury", **await self.start(topic, job_id, **queue))
        await self.node.queues.moves.send_dead(self.node.queues.topics.get(topic, **queue), grave)
        return str((await self.ask("find", topic, id=job_id, **queue))["elsewhere"]["moved_ids"][job_id])

    async def die_of_child(self) -> None:
        delivery = await self.start()
        await self.fail_child(delivery)
        await self.ask("bury", **delivery)

    async def fail_child(self, delivery: dict[str, Any]) -> None:
        step = {**delivery, "name": "charge", "children_topic": "hr/c", "count": 1, "messages": [{"data": 1}]}
        await self.ask("children", **step)
        await self.ask("bury", "hr/c", receipt=(await self.ask("consume", "hr/c"))["receipt"])
        await self.ask("children", **step)

    async def send(
        self, command: Command, topic: str = "shop/t", job_id: str = "j", caller: Caller | None = None
    ) -> Any:
        """The response, or the fields of a refusal with its `code`."""
        named = {"id": job_id, "ids": [job_id]}
        fields = {name: named.get(name, value) for name, value in command.fields.items()}
        before = await whole_state(self.node, *self.TOPICS)
        try:
            return await self.node.ask(f"/queue/{command.operation}", caller or Caller(), topic=topic, **fields)
        except (MessageUnknown, ScopeMissing, TopicFull, TopicPaused) as error:
            refusal = {"code": error.code, "detail": error.detail, **error.fields}
        assert await whole_state(self.node, *self.TOPICS) == before, refusal
        return refusal

    async def ids(self, topic: str = "shop/t", state: str = "ready", **queue: Any) -> list[str]:
        return [message["id"] for message in (await self.ask("peek", topic, state=state, **queue))["messages"]]

    async def run_owners(self) -> None:
        queues = self.node.queues
        duty = ProcessDueQueues(self.node.scripts, queues.topics, queues.moves)
        for topic in ("shop/t", "hr/c") * 3:
            await duty.work(queues.topics.get(topic).partition, DutyAssignment(1, "n1"))


def reports_job(command: Command, response: Any) -> bool:
    return "code" not in response and bool(command.reports_job(response))


async def shared_dead_letter_topic(scene: Scene, command: Command) -> None:
    """A request to the own topic leaves all letters, and its hint has the own letter or warns of the others."""
    letters = [await scene.die_into("grave", "hr/t", "theirs"), await scene.die_into("grave")]
    hint = (await scene.send(command)).get("elsewhere")
    assert await scene.ids("grave") == letters
    if hint:
        assert hint.get("moved_ids") == {"j": letters[1]} or "letters of other topics" in hint["detail"]
    if command.fields.keys() & {"id", "ids"}:
        await scene.send(command, "grave", letters[1])
        assert letters[0] in await scene.ids("grave")


async def refusing_target(scene: Scene, command: Command, code: str) -> None:
    """No letter enters the target, no live message leaves it, and a redrive says why."""
    letter = await scene.die_into("grave")
    await scene.ask("publish", id="live", data=0)
    if code == "topic_paused":
        await scene.ask("pause", publish=True)
    else:
        await scene.ask("settings", max_length=1, overflow="drop_oldest")
    await scene.die_into("grave", "hr/t", "theirs")
    response = await scene.send(command, "grave", letter)
    assert await scene.ids() == ["live"]
    if command.operation == "redrive":
        assert letter in await scene.ids("grave")
        assert response.get("code") == code or (response["redriven"], response["refused"]) == (1, 1)


async def dead_parent(scene: Scene, command: Command) -> None:
    """A redriven child runs unless its parent was cancelled, rerun or restarted. A cancel names its topic."""
    await scene.die_of_child()
    await scene.run_owners()
    await scene.ask("redrive", "hr/c")
    response = await scene.send(command)
    await scene.run_owners()
    is_stopped = command.operation == "cancel" or command in (COMMANDS["rerun"], COMMANDS["restart"])
    assert len(await scene.ids("hr/c")) == (0 if is_stopped else 1)
    assert response.get("child_topics") == (["hr/c"] if command.operation == "cancel" else None)


async def sleeping_job(scene: Scene, command: Command) -> None:
    """Only a rerun ends the sleep of a job that stays."""
    nap = {"name": "nap", "kind": "sleep", "duration_ms": HOUR_MS}
    await scene.ask("suspend", **await scene.start(), **nap)
    response = await scene.send(command)
    assert reports_job(command, response) == ("sleeping" in command.applies_to)
    receipt = (await scene.ask("consume")).get("receipt")
    assert bool(receipt) == (command.operation == "kick" or command == COMMANDS["rerun"])
    if receipt:
        steps = (await scene.ask("steps", receipt=receipt))["steps"]
        assert [step["state"] for step in steps] == (["done", "sleeping"] if command.operation == "kick" else [])
        assert (await scene.ask("suspend", receipt=receipt, **nap))["suspended"]


async def paused_subscriptions(scene: Scene, command: Command) -> None:
    """A request to the topic changes no subscription, and names those that it has left."""
    for subscription in ("paused", "running"):
        await scene.ask("subscribe", subscription=subscription)
    await scene.ask("publish", id="j", key="k", data="target")
    await scene.ask("pause", subscription="paused", consume=True)
    response = await scene.send(command)
    assert response["elsewhere"]["subscriptions"] == ["paused"] + ["running"] * (command != COMMANDS["resume"])
    assert await scene.ids(subscription="paused") == await scene.ids(subscription="running") == ["j"]
    assert not (await scene.ask("consume", subscription="paused"))["message"]


async def narrow_key(scene: Scene, command: Command, place: str) -> None:
    """The key gets a hint wherever a key for all topics gets one, and no name or id from hr/."""
    responses = []
    for caller in (Caller(), ShopKey()):
        node = await DirectNode(scene.node.link).begin()
        try:
            responses.append(await _send_beside_hr(Scene(node), command, place, caller))
        finally:
            node.subscriber.close()
    wide, narrow = ({name: response.get(name) for name in HINT_FIELDS} for response in responses)
    assert not re.search("hr/|j~", str(narrow))
    for name in ("elsewhere", "warning"):
        assert narrow[name] or not wide[name], name


async def _send_beside_hr(scene: Scene, command: Command, place: str, caller: Caller) -> Any:
    if place == "dead-letter topic":
        await scene.die_into("hr/grave")
    elif place == "children":
        await scene.die_of_child()
        await scene.ask("settings", "hr/c", dead_letter_topic="hr/grave")
        await scene.node.queues.moves.send_dead(scene.node.queues.topics.get("hr/c"), "hr/grave")
    else:
        await scene.ask("subscribe", "hr/t", subscription="hr/s")
        await scene.die_into("shop/t", "hr/t", "theirs", subscription="hr/s")
        await scene.ask("pause", "hr/t", publish=True)
        await scene.die_into("shop/t", "shop/other", "ours")
    return await scene.send(command, caller=caller)


HINT_FIELDS = ("elsewhere", "warning", "child_topics")
CONDITIONS = {
    "shared dead-letter topic": shared_dead_letter_topic,
    "paused target": partial(refusing_target, code="topic_paused"),
    "full target": partial(refusing_target, code="topic_full"),
    "dead parent": dead_parent,
    "sleeping job": sleeping_job,
    "subscriptions": paused_subscriptions,
    "narrow key, foreign dead-letter topic": partial(narrow_key, place="dead-letter topic"),
    "narrow key, foreign children": partial(narrow_key, place="children"),
    "narrow key, foreign letters": partial(narrow_key, place="letters"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
@pytest.mark.parametrize("condition", CONDITIONS)
@pytest.mark.each_value
async def test_repair_is_truthful_under_condition(direct_node: DirectNode, condition: str, name: str) -> None:
    await CONDITIONS[condition](Scene(direct_node), COMMANDS[name])


@pytest.mark.parametrize("exit_by", ["purge", "cancel", "redrive", "consume"])
@pytest.mark.parametrize("others", [0, 1])
async def test_find_says_that_a_moved_letter_has_left_the_dead_letter_topic(
    direct_node: DirectNode, exit_by: str, others: int
) -> None:
    scene = Scene(direct_node)
    await scene.ask("settings", "grave", **KEPT)
    letter = await scene.die_into("grave")
    for _ in range(others):
        await scene.die_into("grave", "hr/t", "theirs")
    if exit_by == "consume":
        await scene.ask("ack", "grave", receipt=(await scene.ask("consume", "grave"))["receipt"])
    else:
        fields = {"purge": {"ids": [letter]}, "cancel": {"id": letter}, "redrive": {"ids": [letter], "to": "other"}}
        await scene.ask(exit_by, "grave", **fields[exit_by])
    found = await scene.ask("find", id="j")
    assert (found["state"], list(found["elsewhere"])) == ("dead", ["detail"])
    assert "not found in 'grave'" in found["elsewhere"]["detail"]


@pytest.mark.parametrize("change", ["rename", "another dead-letter topic", "no dead-letter topic"])
async def test_find_does_not_call_a_letter_purged_that_it_cannot_trace(direct_node: DirectNode, change: str) -> None:
    scene = Scene(direct_node)
    letter = await scene.die_into("grave")
    topic = "shop/new" if change == "rename" else "shop/t"
    grave = {"rename": "grave", "another dead-letter topic": "tomb"}.get(change)
    await scene.ask("import", topic, messages=await export(direct_node, "shop/t"))
    await scene.ask("settings", topic, dead_letter_topic=grave)
    detail = (await scene.ask("find", topic, id="j"))["elsewhere"]["detail"]
    assert await scene.ids("grave") == [letter]
    assert f"not found in {grave or topic!r}" in detail
    assert "purged" not in detail


@pytest.mark.parametrize("source", ["shop/t", "grave"])
async def test_cancel_says_that_a_copy_in_another_topic_may_run(direct_node: DirectNode, source: str) -> None:
    scene = Scene(direct_node)
    await (scene.die_into("grave") if source == "grave" else scene.ask("bury", **await scene.start()))
    await scene.ask("redrive", source, to="other")
    response = await scene.ask("cancel", id="j")
    assert (response["cancelled"], len(await scene.ids("other"))) == (False, 1)
    assert "copy may still run" in response["elsewhere"]["detail"]


@pytest.mark.parametrize("max_length", [1, 2, 3])
@pytest.mark.parametrize(("to", "subscription"), [(None, None), ("shop/t", None), ("other", None), ("other", "s")])
async def test_redrive_warns_exactly_if_it_or_the_next_publish_drops_messages(
    direct_node: DirectNode, to: str | None, subscription: str | None, max_length: int
) -> None:
    scene, target = Scene(direct_node), to or "shop/t"
    await scene.ask("bury", **await scene.start())
    if subscription:
        await scene.ask("subscribe", target, subscription=subscription)
    await scene.ask("settings", target, subscription=subscription, max_length=max_length, overflow="drop_oldest")
    await scene.ask("publish", target, id="live", data=0)
    warning = (await scene.ask("redrive", to=to)).get("warning", "")
    ready = await scene.ids(target, subscription=subscription)
    assert ("dropped 1 " in warning) == ("live" not in ready)
    assert "warning" not in await scene.ask("redrive", to=to), "nothing was redriven"
    await scene.ask("publish", target, data=0)
    assert ("next publish" in warning) == (ready[0] not in await scene.ids(target, subscription=subscription))


@pytest.mark.parametrize("is_moved", [False, True])
@pytest.mark.parametrize(
    ("history", "reason"),
    [
        ("failure", None),
        ("failure beside a step", None),
        ("failure before a step", "continued_after_failure"),
        ("failed child", None),
        ("failed child before a step", "continued_after_failure"),
        ("cleanup", "cleanup_released"),
    ],
)
async def test_find_predicts_whether_a_redrive_skips_the_job(
    direct_node: DirectNode, history: str, reason: str | None, is_moved: bool
) -> None:
    scene = Scene(direct_node)
    await scene.ask("settings", dead_letter_topic="grave" if is_moved else None)
    delivery = await scene.start()
    if history == "cleanup":
        await scene.ask("on-failure", **delivery, name="refund", message={"data": 1})
    elif "child" in history:
        await scene.fail_child(delivery)
    else:
        beside = ["mail"] if "beside" in history else []
        await scene.ask("fail-step", **delivery, name="ship", attempt=1, type="OSError", error="down", beside=beside)
    if history.endswith("a step"):
        await scene.ask("step", **delivery, name="mail", result=1)
    assert "redrive_skip" not in await scene.ask("find", id="j")
    await scene.ask("bury", **delivery)
    topic, job_id = "shop/t", "j"
    if is_moved:
        await direct_node.queues.moves.send_dead(direct_node.queues.topics.get(topic), "grave")
        topic, (job_id,) = "grave", await scene.ids("grave")
    predicted = (await scene.ask("find", topic, id=job_id)).get("redrive_skip", {})
    assert [predicted] == (await scene.ask("redrive", topic)).get("skipped_jobs", [{}])
    assert predicted.get("reason") == reason


async def test_find_does_not_call_a_letter_gone_that_is_in_a_subscription(direct_node: DirectNode) -> None:
    scene = Scene(direct_node)
    await scene.ask("subscribe", "grave", subscription="s")
    await scene.ask("settings", dead_letter_topic="grave")
    await scene.ask("bury", **await scene.start())
    await direct_node.queues.moves.send_dead(direct_node.queues.topics.get("shop/t"), "grave")
    assert (await scene.ask("find", id="j"))["elsewhere"]["dead_letter_topic"] == "grave"


async def test_signal_of_a_publisher_withholds_the_names_of_subscriptions(direct_node: DirectNode) -> None:
    class Publisher(Caller):
        access = Access("publisher", [Scope("queue:publish", "hr/")])

    await direct_node.ask("/queue/subscribe", topic="hr/t", subscription="payroll")
    error = await direct_node.refusal("/queue/signal", Publisher(), topic="hr/t", id="j", name="go")
    assert (error.fields["elsewhere"]["withheld"], "payroll" in f"{error} {error.fields}") == (["subscriptions"], False)


def test_matrix_has_every_managing_operation_and_every_state() -> None:
    managing = {
        operation.path.removeprefix("/queue/")
        for operation in operations_in("simpul_server.queue")
        if any(isinstance(need, Need) and need.verb == "queue:manage" for need in operation.needs)
    }
    assert managing - {command.operation for command in COMMANDS.values()} - {"import"} == NOT_REPAIRS, (
        "Add the operation to COMMANDS in this file, or to NOT_REPAIRS if it changes no job's state"
    )
    assert set(get_args(get_type_hints(Found)["state"])) <= set(STATES)
