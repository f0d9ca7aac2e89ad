"""The dead letters that stay because the topic to which a redrive sends them has refused them."""

from collections import Counter
from collections.abc import Iterable, Iterator

from simpul_server.api.scope import Access
from simpul_server.errors import SimpulError
from simpul_server.queue.elsewhere import listed_topics, may_see
from simpul_server.queue.topics import Topic

_REFUSALS_SHOWN = 10
_REASONS = {
    "topic_paused": "publishing is paused there",
    "topic_full": "it is full",
    "scope_missing": "your API key may not publish there",
    "subscription_unknown": "their subscription no longer exists",
}
_PLACEHOLDERS = {"topic": "TOPIC", "name": "TOPIC", "subscription": "SUBSCRIPTION", "allow": "queue:publish:TOPIC"}


class RefusedLetters:
    """Serves one request, which may claim a letter more than once."""

    def __init__(self) -> None:
        self._by_id: dict[str, tuple[Topic, str]] = {}

    def __len__(self) -> int:
        return len(self._by_id)

    def add(self, ids: Iterable[str], destination: Topic, error: SimpulError) -> None:
        self._by_id.update(dict.fromkeys(ids, (destination, _REASONS.get(error.code, error.title))))

    def warnings(self, access: Access, to: str | None) -> Iterator[str]:
        """`to`: the destination that the request names."""
        counts = Counter((_name_of(destination, access), reason) for destination, reason in self._by_id.values())
        shown = counts.most_common(_REFUSALS_SHOWN)
        for (name, reason), count in shown:
            yield f"{count} dead letter(s) stay here, refused by {name}: {reason}."
        if others := len(self) - sum(count for _, count in shown):
            yield f"Further topics have refused {others} more."
        if counts and to is not None:
            yield "The redrive has stopped at that refusal, so more may be left."

    def explain(self, error: SimpulError, destination: Topic, access: Access, to: str | None) -> None:
        """Add the counts to the refusal of a redrive that has moved nothing."""
        if error.code not in _REASONS:
            return
        error.fields["refused"] = len(self)
        error.remarks = tuple(self.warnings(access, to))
        if to is None and not may_see(access, destination.name):
            error.placeholders = _PLACEHOLDERS  # the fields stay, for programs and for the audit log


def _name_of(destination: Topic, access: Access) -> str:
    topic = listed_topics(access, [destination.name])
    if destination.subscription is not None and may_see(access, destination.name):
        return f"the subscription {destination.subscription!r} of {topic}"
    return topic
