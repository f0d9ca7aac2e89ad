"""The part of a response that names the other queues in which the messages of a request may be."""

from collections.abc import Iterable, Sequence

import msgspec

from simpul_server.api.scope import Access

_NAMES_SHOWN = 10


class Elsewhere(msgspec.Struct, omit_defaults=True):
    """Messages that the request may have meant, and has not reached."""

    detail: str
    """Where they are and what to do, for people."""
    subscriptions: list[str] = []
    """The subscriptions of the topic. Each has its own messages."""
    dead_letter_topic: str = ""
    """The topic to which dead letters move."""
    moved_ids: dict[str, str] = {}
    """For up to 100 jobs that are kept here and were found in `dead_letter_topic`: the id of each in that topic."""
    source_topics: list[str] = []
    """Topics whose dead letters are among the first ready messages of this one."""
    withheld: list[str] = []
    """Those of the fields above that leave out names, because the API key may neither read nor manage that topic."""


def may_see(access: Access, topic: str) -> bool:
    """Whether hints and warnings may name a topic, its subscriptions and its messages."""
    return access.allows("queue:read", topic) or access.allows("queue:manage", topic)


def visible(access: Access, topics: Iterable[str]) -> list[str]:
    return sorted(topic for topic in set(topics) if may_see(access, topic))


def listed(names: Sequence[str]) -> str:
    """The first names, for a sentence."""
    shown = ", ".join(map(repr, names[:_NAMES_SHOWN]))
    return f"{shown} and {len(names) - _NAMES_SHOWN} more" if len(names) > _NAMES_SHOWN else shown


def listed_topics(access: Access, topics: Iterable[str]) -> str:
    """Like `listed`, without the names that the caller may not see."""
    distinct = set(topics)
    names = visible(access, distinct)
    hidden = len(distinct) - len(names)
    others = f"{'a topic' if hidden == 1 else 'topics'} that your API key may not read" if hidden else ""
    return " and ".join(filter(None, (listed(names), others)))


def described(found: Elsewhere, topic: str, access: Access) -> Elsewhere:
    """What the caller may see of `found`, with a `detail`. That is empty if nothing is elsewhere."""
    shown, sentences = Elsewhere(""), []
    if found.subscriptions:
        sentences.append(f"This request does not reach the subscriptions of {topic!r}.")
        if may_see(access, topic):
            shown.subscriptions = found.subscriptions
            sentences.append(f"Repeat it for each of them: {listed(found.subscriptions)}.")
        else:
            shown.withheld.append("subscriptions")
    if found.dead_letter_topic and not may_see(access, found.dead_letter_topic):
        shown.withheld.append("dead_letter_topic")
        sentences.append(f"Dead letters of {topic!r} move to a topic that your API key may not read.")
    elif found.dead_letter_topic:
        shown.dead_letter_topic, shown.moved_ids = found.dead_letter_topic, found.moved_ids
        sentences.append(_about_moved_letters(found, topic))
    if found.source_topics:
        shown.source_topics = visible(access, found.source_topics)
        if shown.source_topics != found.source_topics:
            shown.withheld.append("source_topics")
        sources = listed_topics(access, found.source_topics)
        sentences.append(f"{topic!r} holds dead letters of {sources}. Their state here is ready or waiting.")
    shown.detail = " ".join(sentences)
    return shown


def _about_moved_letters(found: Elsewhere, topic: str) -> str:
    if found.moved_ids:
        return (
            f"The dead-letter topic {found.dead_letter_topic!r} has {listed(list(found.moved_ids))} as "
            f"{listed(list(found.moved_ids.values()))}, which a redrive of that topic would run."
        )
    return (
        f"Dead letters of {topic!r} move to the topic {found.dead_letter_topic!r} and get new ids. "
        "Search, redrive or purge them there. Without ids, that also reaches any letters of other topics."
    )
