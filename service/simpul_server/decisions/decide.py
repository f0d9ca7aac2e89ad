"""Proposes decisions from any node. A proposal is sent to the current leader, and repeated with the same request id,
until its result is known or the timeout expires."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable
from typing import Any

import msgspec

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import BY_ITSELF, BY_LEADER, Command, Outcome, Request
from simpul_server.error_registry import DecisionUnknown, FieldInvalid, NotCommitted, RaftMessageInvalid
from simpul_server.errors import SimpulError
from simpul_server.raft.batch import first_batch
from simpul_server.raft.errors import NotLeader, Refused
from simpul_server.raft.messages import NodeId
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.network import Network
from simpul_server.raft.ready import Role
from simpul_server.raft.runner import Runner
from simpul_server.raft.waiting import ReadLost, Unknown
from simpul_server.runtime import background, system_calls
from simpul_server.runtime.clock import wall_s

PATH = "/raft/propose"
TIMEOUT_S_DEFAULT = 5.0
RETRY_PAUSE_S = 0.05
FORWARD_BATCH_MAX = 256
FORWARD_QUEUE_MAX = 10_000
FORWARD_DEADLINE_S = 2.0
RESPONSE_BYTES_MAX = 4 << 20
REQUEST_BYTES_MAX = 512 << 10
"""Maximum size of one command in the log."""

_encoder = msgspec.msgpack.Encoder()
_batch_decoder = msgspec.msgpack.Decoder(list[bytes])
_results_decoder = msgspec.msgpack.Decoder(list[tuple[str, Outcome | None, str]])

_DONE, _REFUSED, _UNKNOWN = "done", "refused", "unknown"


class Decisions:
    """The proposals and consistent reads of one node."""

    def __init__(self, runner: Runner, network: Network) -> None:
        self.counts: Counter[str] = Counter()
        self._runner = runner
        self._network = network
        self._forwarders: dict[NodeId, _Forwarder] = {}

    async def propose(
        self, command: Command, request_id: str | None = None, timeout_s: float = TIMEOUT_S_DEFAULT, *, by: str = ""
    ) -> dict[str, Any]:
        """Propose `command` and return its result. It is applied exactly once for each `request_id` (drawn at random
        when None). `by`: the id of the key that was used for the request.

        Raises NotCommitted (it certainly had no effect), DecisionUnknown, or the refusal of the command itself.
        """
        request = Request(request_id or system_calls.token(16), command, int(wall_s() * 1000), by)
        data = commands.encode(request)
        try:
            commands.decode(data)  # every node must be able to read the entry; one that cannot ends its process
        except msgspec.DecodeError as error:
            raise FieldInvalid(field="request_id", reason=f"cannot be used for a decision ({error})") from None
        if len(data) > REQUEST_BYTES_MAX:
            raise NotCommitted(reason=f"it has {len(data)} bytes and the limit is {REQUEST_BYTES_MAX}")
        try:
            outcome = await self._settle(data, timeout_s, is_leaders=isinstance(command, BY_LEADER))
        except SimpulError as error:
            self.counts[error.code] += 1
            raise
        self.counts[outcome.code] += 1
        return outcome.result()

    async def _settle(self, data: bytes, timeout_s: float, *, is_leaders: bool) -> Outcome:
        """Repeats a proposal until its outcome is known. `is_leaders`: only the leader may propose this command, so
        this gives up when the node no longer leads.
        """
        reason = "no leader is known: a majority of the nodes cannot reach each other"
        doubt = ""
        """Why an earlier attempt may have left the command in the log. During an attempt, this says that it was not
        committed in time."""
        try:
            async with asyncio.timeout(timeout_s):
                while self._runner.leads() or not is_leaders:
                    doubt_before, doubt = doubt, doubt or f"it was not committed within {timeout_s:g} s"
                    try:
                        return await self._attempt(data)
                    except Unknown as error:
                        doubt = str(error)
                    except Refused as error:
                        doubt = doubt_before
                        if not isinstance(error, NotLeader) or error.leader is not None:
                            reason = str(error)
                    # Try again when there is a new leader, which is the usual reason, or after a pause.
                    await _wait_at_most(self._runner.changed(), RETRY_PAUSE_S)
            reason = "this node is no longer the leader"
        except TimeoutError:
            pass
        if doubt:
            raise DecisionUnknown(reason=doubt)
        raise NotCommitted(reason=reason)

    async def _attempt(self, data: bytes) -> Outcome:
        """Proposes once. Raises Refused (the command is certainly not in the log) or Unknown."""
        state = self._runner.soft_state
        if state.role is Role.LEADER:
            outcome: Outcome = await self._runner.propose(data)
            return outcome
        if state.leader is None:
            raise NotLeader(None)
        return await self._forward(state.leader, data)

    async def _forward(self, leader: NodeId, data: bytes) -> Outcome:
        """Sends the proposal to the leader, and gives up when it no longer leads: a leader that hangs keeps its
        connections open.
        """
        forwarding = asyncio.ensure_future(self._forwarder(leader).propose(data))
        try:
            while not forwarding.done() and self._runner.soft_state.leader == leader:
                changed = asyncio.ensure_future(self._runner.changed())
                await asyncio.wait((forwarding, changed), return_when=asyncio.FIRST_COMPLETED)
                changed.cancel()
            if forwarding.done():
                return forwarding.result()
            raise Unknown(f"the leader {leader} lost leadership before it responded")
        finally:
            forwarding.cancel()

    def _forwarder(self, leader: NodeId) -> _Forwarder:
        forwarder = self._forwarders.get(leader)
        if forwarder is None:
            forwarder = self._forwarders[leader] = _Forwarder(leader, self._network)
        return forwarder

    async def receive(self, sender: NodeId, body: bytes) -> bytes:
        """Handle another node's batch of proposals. Raises RaftMessageInvalid."""
        try:
            batch = _batch_decoder.decode(body)
            for data in batch:
                _check_proposer(sender, commands.decode(data).command)
        except msgspec.DecodeError as error:
            raise RaftMessageInvalid(reason=f"not a valid batch of proposals: {error}") from None
        if len(batch) > FORWARD_BATCH_MAX or any(len(data) > REQUEST_BYTES_MAX for data in batch):
            raise RaftMessageInvalid(reason=f"more than {FORWARD_BATCH_MAX} proposals, or one is too large")
        return _encoder.encode(await asyncio.gather(*map(self._propose_forwarded, batch)))

    async def _propose_forwarded(self, data: bytes) -> tuple[str, Outcome | None, str]:
        try:
            async with asyncio.timeout(FORWARD_DEADLINE_S):
                return _DONE, await self._runner.propose(data), ""
        except Refused as error:
            return _REFUSED, None, str(error)
        except Unknown as error:
            return _UNKNOWN, None, str(error)
        except TimeoutError:
            return _UNKNOWN, None, "the leader did not reach a majority in time"

    async def confirm_read(self, timeout_s: float = TIMEOUT_S_DEFAULT, *, is_urgent: bool = True) -> None:
        """Return when this node's state includes everything that was decided before the call. If the call is not
        urgent, it waits for the leader's next regular heartbeats. Raises NotCommitted."""
        try:
            async with asyncio.timeout(timeout_s):
                while True:
                    try:
                        return await self._runner.confirm_read(is_urgent=is_urgent)
                    except (Refused, ReadLost):
                        await _wait_at_most(self._runner.changed(), RETRY_PAUSE_S)
        except TimeoutError:
            raise NotCommitted(reason="no leader confirmed that this node's state is current") from None

    async def stop(self) -> None:
        await asyncio.gather(*(forwarder.stop() for forwarder in self._forwarders.values()))


def _check_proposer(sender: NodeId, command: Command) -> None:
    """Raises RaftMessageInvalid for a command that `sender` may not propose."""
    if isinstance(command, BY_LEADER) or (isinstance(command, BY_ITSELF) and command.url != sender):
        raise RaftMessageInvalid(reason=f"{type(command).__name__} is not for {sender} to propose")


class _Forwarder:
    """Sends proposals to one leader. Those that arrive during a request share the next one."""

    def __init__(self, leader: NodeId, network: Network) -> None:
        self._connection = Connection(network, leader, RESPONSE_BYTES_MAX)
        self._waiting: list[tuple[bytes, asyncio.Future[Outcome]]] = []
        self._leader = leader
        self._task: asyncio.Task[None] | None = None

    async def propose(self, data: bytes) -> Outcome:
        if len(self._waiting) >= FORWARD_QUEUE_MAX:
            raise Refused(f"{FORWARD_QUEUE_MAX} proposals are already queued for {self._leader}")
        future: asyncio.Future[Outcome] = asyncio.get_running_loop().create_future()
        self._waiting.append((data, future))
        if self._task is None or self._task.done():
            self._task = background.finite(self._run(), f"proposals to {self._leader}")
        return await future

    async def _run(self) -> None:
        while self._waiting:
            batch = first_batch(self._waiting, FORWARD_BATCH_MAX, lambda proposal: len(proposal[0]))
            del self._waiting[: len(batch)]
            batch = [(data, future) for data, future in batch if not future.done()]
            if batch:
                await self._send(batch)

    async def _send(self, batch: list[tuple[bytes, asyncio.Future[Outcome]]]) -> None:
        body = _encoder.encode([data for data, _ in batch])
        try:
            response = await self._connection.post(PATH, body, FORWARD_DEADLINE_S + 1)
            if response.refusal:
                raise Unreachable(f"request refused: {response.text}")
            results = _results_decoder.decode(response.body)
            if len(results) != len(batch):
                raise Unreachable(f"it returned {len(results)} results for {len(batch)} proposals")
        except (Unreachable, msgspec.DecodeError) as error:
            results = [(_UNKNOWN, None, f"the leader {self._leader} was lost: {error}")] * len(batch)
        for (_, future), (verdict, outcome, reason) in zip(batch, results, strict=True):
            if future.done():
                continue
            if outcome is not None:
                future.set_result(outcome)
            elif verdict == _REFUSED:
                future.set_exception(Refused(reason))
            else:
                future.set_exception(Unknown(reason))

    async def stop(self) -> None:
        await background.stop(self._task)
        self._connection.close()


async def _wait_at_most(event: Awaitable[None], pause_s: float) -> None:
    """Waits for the event, but at most `pause_s` seconds."""
    try:
        async with asyncio.timeout(pause_s):
            await event
    except TimeoutError:
        return
