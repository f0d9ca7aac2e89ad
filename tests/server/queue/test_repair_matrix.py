"""Each repair command, on a job in each state, in each kind of topic: the response agrees with what is delivered later.

A cell prepares the job `j`, sends one command to its topic, and drains all queues before and after a redrive.
"""

import itertools
from collections.abc import Callable
from typing import Any, NamedTuple, get_args, get_type_hints

import pytest

from simpul_server.api.operation import operations_in
from simpul_server.api.scope import Need
from simpul_server.error_registry import MessageUnknown
from simpul_server.queue.jobs.find import Found
from tests.harness.in_process.direct_jobs import HOUR_MS
from tests.harness.in_process.direct_node import DirectNode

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
    "kick": Command("kick", {"ids": ["j"]}, lambda response: response["kicked"], DELAYED),
    "purge by id": purge(RESTING, ids=["j"]),
    "purge by id if dead": purge(("dead",), ids=["j"], state="dead"),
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
NOT_REPAIRS = {"delete", "import", "settings", "unsubscribe"}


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

    async def prepare(self) -> None:
        if self.subscription:
            await self.ask("subscribe")
        await self.ask("settings", dead_letter_topic=self.grave, **KINDS[self.kind])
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
            await self.ask("redrive")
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

    async def fate(self) -> str:
        if self.receipt_in_flight:
            await self.ask("nack", receipt=self.receipt_in_flight, delay_ms=0)
        await self.ask("kick")
        before = await self.drain()
        await (self.node.ask("/queue/redrive", topic=self.grave) if self.grave else self.ask("redrive"))
        return {(1, 0): RUNS, (0, 1): DEAD, (0, 0): NEVER}[before, await self.drain()]


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
async def test_response_of_repair_agrees_with_later_deliveries(direct_node: DirectNode, name: str) -> None:
    command = COMMANDS[name]
    for kind, (state, untouched) in itertools.product(KINDS, STATES.items()):
        cell = Cell(direct_node, kind, state)
        await cell.prepare()
        is_reported, elsewhere = await cell.send(command)
        fate = await cell.fate()
        if cell.subscription:
            assert (elsewhere.get("subscriptions"), fate) == (["s"], untouched), cell.topic
        elif cell.grave and state == "dead" and name != "pause":
            assert fate == DEAD
            if is_reported or state in command.applies_to:
                assert elsewhere.get("dead_letter_topic") == cell.grave
        else:
            is_gone = state in ENDED and KINDS[kind] != KEPT and name != "pause"
            assert is_reported == (state in command.applies_to and not is_gone), cell.topic
            assert fate == (command.fate if is_reported and command.fate else untouched), cell.topic
            if not cell.grave or (is_reported and name != "search by key"):
                assert not elsewhere, cell.topic


def test_matrix_has_every_managing_operation_and_every_state() -> None:
    managing = {
        operation.path.removeprefix("/queue/")
        for operation in operations_in("simpul_server.queue")
        if Need("queue:manage", "topic") in operation.needs
    }
    assert managing - {command.operation for command in COMMANDS.values()} == NOT_REPAIRS
    assert set(get_args(get_type_hints(Found)["state"])) <= set(STATES)
