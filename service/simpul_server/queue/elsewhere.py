"""The part of a response that names the other queues in which the messages of a request may be."""

from collections.abc import Sequence

import msgspec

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


def listed(names: Sequence[str]) -> str:
    """The first names, for a sentence."""
    shown = ", ".join(map(repr, names[:_NAMES_SHOWN]))
    return f"{shown} and {len(names) - _NAMES_SHOWN} more" if len(names) > _NAMES_SHOWN else shown


def describe(found: Elsewhere, topic: str) -> str:
    """The text for `detail`; empty if nothing is elsewhere."""
    sentences = []
    if found.subscriptions:
        sentences.append(
            f"This request does not reach the subscriptions of {topic!r}. Repeat it for each of them: "
            f"{listed(found.subscriptions)}."
        )
    if found.moved_ids:
        sentences.append(
            f"The dead-letter topic {found.dead_letter_topic!r} has {listed(list(found.moved_ids))} as "
            f"{listed(list(found.moved_ids.values()))}, which a redrive of that topic would run."
        )
    elif found.dead_letter_topic:
        sentences.append(
            f"Dead letters of {topic!r} move to the topic {found.dead_letter_topic!r} and get new ids. "
            "Search, redrive or purge them there."
        )
    if found.source_topics:
        sentences.append(
            f"{topic!r} holds dead letters of {listed(found.source_topics)}. Their state here is ready or waiting."
        )
    return " ".join(sentences)
