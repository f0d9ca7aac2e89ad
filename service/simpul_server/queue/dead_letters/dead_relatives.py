"""The dead parents and cleanups in a topic from which a restart moves jobs.

A move claims only 100 letters at a time, and a job's relatives may be anywhere in the topic. Within a job's own topic,
queue.kick applies the same rules.
"""

from collections.abc import Container

from simpul_server.limits import PEEK_MAX
from simpul_server.queue.admin.peek import PEEK
from simpul_server.queue.dead_letters.letters import Claim, Letter, headers_in
from simpul_server.queue.dead_letters.skipped_jobs import SKIPPED_MAX
from simpul_server.queue.records import message_of
from simpul_server.queue.steps.outcomes import is_child_id
from simpul_server.queue.topics import Topic, Topics

_Address = tuple[str | None, str | None, str | None]
"""The topic, subscription and id of a job."""
_STATES = ("ready", "waiting", "delayed", "inflight", "dead")


class DeadRelatives:
    """Serves one restart. `chosen_ids` are the ids of its letters, or None if it takes all."""

    def __init__(self, source: Topic, chosen_ids: Container[str] | None) -> None:
        self._source = source
        self._chosen_ids = chosen_ids
        self._restarted = set[_Address]()
        self._with_dead_cleanup = set[_Address]()

    async def read(self, topics: Topics, *, only_sent: bool) -> None:
        """Reads each state until a page has no dead letter. Raises store errors."""
        for state in _STATES:
            offset = 0
            while 0 <= offset < SKIPPED_MAX:
                page = await topics.call(PEEK, self._source, state=state, offset=offset, limit=PEEK_MAX)
                headers_by_id = {stored.id: headers_in(message_of(stored.record)) for stored in page.messages}
                are_own_letters = state == "dead" and not only_sent
                letter_ids = [id for id, headers in headers_by_id.items() if are_own_letters or "dead-topic" in headers]
                for letter_id in letter_ids:
                    self._add(letter_id, headers_by_id[letter_id])
                offset = page.next if letter_ids or not page.messages else -1

    def skip_reasons(self, claim: Claim) -> dict[str, str]:
        """Why letters stay that their own journals would allow to restart, by their ids."""
        letters = [letter for letter in claim.letters if not letter.unresumable]
        for letter in letters:  # they may have arrived after the read
            self._add(letter.id, letter.headers)
        return {letter.id: reason for letter in letters if (reason := self._skip_reason(letter))}

    def _add(self, letter_id: str, headers: dict[str, str]) -> None:
        if self._chosen_ids is None or letter_id in self._chosen_ids:
            self._restarted.add(self._address(headers, headers.get("dead-id", letter_id)))
        if "cleanup-of" in headers:
            self._with_dead_cleanup.add(self._address(headers, headers["cleanup-of"]))

    def _skip_reason(self, letter: Letter) -> str | None:
        if self._address(letter.headers, letter.original_id) in self._with_dead_cleanup:
            return "cleanup_dead"
        if is_child_id(letter.original_id) and letter.parent in self._restarted:
            return "parent_dead"
        return None

    def _address(self, headers: dict[str, str], job_id: str) -> _Address:
        """Of a job in the queue in which the letter with these headers has died."""
        if "dead-topic" in headers:
            return headers["dead-topic"], headers.get("dead-subscription"), job_id
        return self._source.name, self._source.subscription, job_id
