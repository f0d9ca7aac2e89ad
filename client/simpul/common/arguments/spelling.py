"""Finds the name that somebody meant: of a field, a setting or a time zone."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from difflib import get_close_matches
from itertools import zip_longest

_CHARS_MAX = 80
"""Longer texts are not compared, because that takes too long."""
_TYPO_WORD_CHARS_MIN = 4
_OF_CLIENTS = ("SIMPUL_URL", "SIMPUL_KEY", "SIMPUL_KEY_FILE", "SIMPUL_TEST_URL")
_OF_WORKERS = ("SIMPUL_WORKER_STOP_TIMEOUT",)
"""These are never suggested, because they are like settings of a node, which the client does not know."""
_OF_KUBERNETES = re.compile(r"SIMPUL_(\w+_)?(SERVICE_(HOST|PORT\w*)|PORT_\d+_\w+)|SIMPUL_PORT")
"""Kubernetes sets these for a service whose name begins with simpul."""
_UNIT = re.compile(r"(?:[_-](?i:ms|millis|milliseconds|s|secs?|seconds)|(?<=[a-z])(?:Ms|Millis|Secs?|Seconds))$")


def nearest(given: str, known: Iterable[str], *, likeness: float = 0.75) -> str | None:
    """The known name that is most like the given one, or None. Case, separators and a unit of time do not count."""
    if len(given) > _CHARS_MAX:
        return None
    by_stem = {stem_of(name): name for name in known}
    found = get_close_matches(stem_of(given), by_stem, n=1, cutoff=likeness)
    return by_stem[found[0]] if found else None


def is_typo_of(given: str, known: str) -> bool:
    """Whether two names differ only in case and separators, or in one letter of a word, or in two swapped letters.
    Names of a series, such as `part1` and `part2`, or `vote_a` and `vote_b`, do not count.
    """
    given_words, known_words = (re.findall(r"\d+|[^\W\d_]+", name.casefold()) for name in (given, known))
    if "".join(given_words) == "".join(known_words):
        return bool(known_words)
    differences = [pair for pair in zip_longest(given_words, known_words, fillvalue="") if pair[0] != pair[1]]
    typed, word = differences[0]
    if len(differences) > 1 or len(word) < _TYPO_WORD_CHARS_MIN or word.isdigit():
        return False
    while typed[:1] == word[:1]:
        typed, word = typed[1:], word[1:]
    return typed[1:] in (word, word[1:]) or typed in (word[1:], word[:2][::-1] + word[2:])


def misspelt_variables(variables: Iterable[str], settings: Collection[str] = ()) -> Iterator[str]:
    """A warning for each environment variable that begins with SIMPUL_, is not read, and is like one that is."""
    known = {name.removeprefix("SIMPUL_"): name for name in (*settings, *_OF_CLIENTS)}
    for name in variables:
        is_unread = name.upper().startswith("SIMPUL_") and name not in (*known.values(), *_OF_WORKERS)
        if (
            is_unread
            and not _OF_KUBERNETES.fullmatch(name)
            and (meant := nearest(name[len("SIMPUL_") :], known, likeness=0.65))
        ):
            yield f"{name} is not a setting, and has no effect. Did you mean {known[meant]}?"


def stem_of(name: str) -> str:
    """`ttl` for `ttl_ms`, `TTL` and `ttlSeconds`."""
    return re.sub(r"[-_\s]", "", _UNIT.sub("", name)).lower()
