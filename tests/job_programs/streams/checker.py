"""Compares what a reader of a stream shows with the job's result. A gap explains only that items are missing."""

from collections.abc import Iterator

from tests.harness.clients.stream_text import GAP, Item, begin, texts_of

Texts = dict[str | None, str]


def wrong_steps(items: list[Item], expected: Texts) -> set[str | None]:
    """Returns the steps whose text is wrong at the end, or at a gap."""
    *earlier, last = _split_at_gaps(items)
    wrong = {step for part in (*earlier, last) for step in _garbled_steps(part, expected)}
    reliable = _without_interrupted_run(last) if earlier else last
    texts = texts_of(reliable)
    for step in texts.keys() | expected.keys():
        shown, whole = texts.get(step, ""), expected.get(step, "")
        may_lack_beginning = bool(earlier) and begin(step) not in reliable
        is_right = whole.endswith(shown) if may_lack_beginning else shown == whole
        if not is_right:
            wrong.add(step)
    return wrong


def _split_at_gaps(items: list[Item]) -> list[list[Item]]:
    parts: list[list[Item]] = [[]]
    for item in items:
        if item == GAP:
            parts.append([])
        else:
            parts[-1].append(item)
    return parts


def _garbled_steps(items: list[Item], expected: Texts) -> Iterator[str | None]:
    """Between gaps, a text is a contiguous part of the result, or is that of a failed call, which has other tokens."""
    for step, shown in texts_of(items).items():
        whole = expected.get(step, "")
        if shown not in whole and set(shown.split()) & set(whole.split()):
            yield step


def _without_interrupted_run(after_gap: list[Item]) -> list[Item]:
    """Drops the run that has the gap, unless it completes the job. It may lose its last items without another gap.

    Each run first emits outside of steps. The gap of a stored step can overtake even that item.
    """
    for position, item in enumerate(after_gap):
        if position > 0 and item == begin(None):
            return after_gap[position:]
    return after_gap
