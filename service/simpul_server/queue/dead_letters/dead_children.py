"""Redrives the dead children of a parent that was redriven.

The parent's redrive only marks its steps that await children (lua/queue/lib/jobs/redrive.lua), because the children
may be in other partitions. They are redriven when the parent's next run asks for their outcomes. So no crash can leave
the redrive half done, and only a key that may publish to their topic starts them. Each child then does the same for its
own children.
"""

from msgspec import UNSET

from simpul_server.api.scope import ANYBODY
from simpul_server.error_registry import TopicFull, TopicPaused
from simpul_server.limits import QUEUE_MOVE_MAX
from simpul_server.queue.admin.inspect import INSPECT
from simpul_server.queue.admin.kick import KICK
from simpul_server.queue.admin.settings import unpack
from simpul_server.queue.admin.whereabouts import read_located
from simpul_server.queue.call_identities import CallIdentities
from simpul_server.queue.context import QueueContext
from simpul_server.queue.dead_letters.letters import reasons_by_id
from simpul_server.queue.dead_letters.redrive_moves import RedriveMoves
from simpul_server.queue.dead_letters.skipped_jobs import RedriveNotes
from simpul_server.queue.steps.outcomes import ChildFailure, Children, cut_child_error


class DeadChildren:
    """The dead children of one step. Serves one request of the parent."""

    def __init__(self, queues: QueueContext, children: Children) -> None:
        self._queues = queues
        self._children = children
        self._topic = queues.topics.get(children.topic)
        self._skip_reasons: dict[str, str] = {}
        """Why a child may not run again, by its id."""

    async def redrive(self) -> str | None:
        """Returns the code of the error for which some must be redriven later. Raises store errors."""
        ids = candidate_ids(self._children)
        inspected = await self._queues.topics.call(INSPECT, self._topic)
        dead_letter_topic = unpack(inspected.settings).dead_letter_topic
        for start in range(0, len(ids), QUEUE_MOVE_MAX):
            page = ids[start : start + QUEUE_MOVE_MAX]
            await self._redrive_in_place(page)
            if dead_letter_topic and (refused := await self._bring_back(page, dead_letter_topic)):
                return refused
        return None

    def explain_skipped(self, failures: list[ChildFailure]) -> None:
        """Say in the failures of skipped children why the parent gets them again."""
        for failure in failures:
            skip_reason = self._skip_reasons.get(_id_of(self._children, failure.index))
            if skip_reason is None or failure.reason is UNSET:
                continue
            note = f"Not redriven with its parent ({skip_reason}): "
            # Programs compare a reason with "max_deliveries", and clients then show the error in its place.
            if failure.reason == "max_deliveries":
                failure.error = cut_child_error(f"{note}{failure.error or ''}".encode())
            else:
                failure.reason = cut_child_error(f"{note}{failure.reason}".encode())

    async def _redrive_in_place(self, ids: list[str]) -> None:
        while ids:
            reply = await self._queues.topics.call(KICK, self._topic, items=ids, max=len(ids), state="dead")
            self._skip_reasons |= reasons_by_id(reply.unresumable)
            ids = ids[len(ids) - reply.unexamined :]

    async def _bring_back(self, ids: list[str], dead_letter_topic: str) -> str | None:
        """Redrive the children that have moved to the dead-letter topic."""
        located = await read_located(self._queues, self._topic, ids)
        child_ids = {child.moved_id: child_id for child_id, child in located.items() if child.is_dead}
        if not child_ids:
            return None
        notes = RedriveNotes()
        moves = RedriveMoves(
            mover=self._queues.moves,
            topics=self._queues.topics,
            source=self._queues.topics.get(dead_letter_topic),
            to=None,
            access=ANYBODY,  # the parent's key may publish to the children's topic, and gets nothing from the other
            notes=notes,
        )
        identities = CallIdentities("queue.redrive", self._children, request_id=None)
        try:
            await moves.run(list(child_ids), len(child_ids), identities, restart=False, redriven=0)
        except (TopicFull, TopicPaused) as error:
            return error.code
        self._skip_reasons |= {child_ids[moved_id]: reason for moved_id, reason in notes.skipped.items()}
        return TopicFull.code if notes.refused else None


def candidate_ids(children: Children) -> list[str]:
    """A step without failures was still open when the parent died, so any of its children may be dead."""
    if children.failures is UNSET:
        return [_id_of(children, index) for index in range(children.published)]
    return [_id_of(children, failure.index) for failure in children.failures if failure.state == "dead"]


def _id_of(children: Children, index: int) -> str:
    return f"{children.stem}-{index}"
