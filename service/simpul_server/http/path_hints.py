"""Finds the endpoint that an unknown path means: by a synonym, or by its spelling if it has a typo."""

import re
from collections.abc import Collection, Iterator
from math import inf

from simpul_server.error_registry import NotFound

SYNONYMS = {
    "/lock/acquire": "lock trylock take obtain",
    "/lock/release": "unlock free",
    "/lock/force-release": "forceunlock break",
    "/lock/renew": "keepalive extend refresh watchdog heartbeat",
    "/queue/publish": "enqueue produce push submit dispatch send add put",
    "/queue/consume": "dequeue pull pop receive poll fetch get",
    "/queue/ack": "acknowledge complete done",
    "/queue/nack": "reject fail requeue",
    "/queue/extend": "renew touch",
    "/queue/find": "result",
    "/queue/schedule": "periodic recurring repeatable beat cron cronjob interval",
    "/queue/cancel": "abort revoke terminate",
    "/queue/redrive": "replay reprocess",
    "/queue/purge": "clear flush empty",
    "/queue/batch": "bulk chord",
    "/queue/children": "child subtask flow",
    "/queue/pause": "resume unpause",
    "/queue/settings": "configure config configuration options",
    "/cache/put": "set setex setnx store write add cas",
    "/cache/mput": "mset setmany",
    "/cache/get": "read fetch",
    "/cache/mget": "getmany",
    "/cache/invalidate": "delete del remove unset evict clear flush purge",
    "/cache/increment": "counter incr incrby decrement decr",
    "/cache/wait": "watch",
    "/cache/rate-limit": "throttle",
    "/cluster/settings": "configure config configuration options",
    "/cluster/remove-node": "decommission",
    "/scripts/rollback": "downgrade revert",
    "/atomic": "transaction txn multi",
    "/queues": "topics",
}
"""Other words for the last segment of a path. A test checks that those of docs/guide/coming-from.md are among them."""
_PATH_CHARS_MAX = 80
_SEGMENTS_MAX = 5
"""Longer paths are not compared with the known ones, because that takes too long."""
_TWO_TYPOS_FROM_CHARS = 7


class Misspelt(NotFound):
    """Like `not_found`, but for a path that probably means an existing one."""

    detail_template = "There is no endpoint at {path}. The nearest endpoint is {nearest}."


class MisspeltPause(Misspelt):
    action = 'Send "consume" or "publish" to {nearest}: true pauses, and false resumes.'


def not_found(path: str, endpoints: Collection[str]) -> NotFound:
    best = min(_matches(path, endpoints), default=None) if len(path) <= _PATH_CHARS_MAX else None
    if best is None:
        return NotFound(path=path)
    nearest = best[-1]
    return (MisspeltPause if nearest == "/queue/pause" else Misspelt)(path=path, nearest=nearest)


def _matches(path: str, endpoints: Collection[str]) -> Iterator[tuple[int, float, bool, str]]:
    """For each match: the segments that it leaves over, its typos, whether it needs a synonym, and the endpoint."""
    given = _segments(path)[:_SEGMENTS_MAX]
    for endpoint in endpoints:
        *section, name = _segments(endpoint)
        for word in (name, *SYNONYMS.get(endpoint, "").split()):
            known, is_synonym = [*section, word], word != name
            if given in ([word], ["".join(known)]):  # /publish, /queue-publish
                yield 0, 0, is_synonym, endpoint
            extra = len(given) - len(known)
            for start in range(extra + 1):
                typos = sum(map(_count_typos, given[start:], known))
                if typos < inf:
                    yield extra, typos, is_synonym, endpoint


def _segments(path: str) -> list[str]:
    return re.sub("[-_]", "", path.lower()).replace("/", " ").split()


def _count_typos(typed: str, meant: str) -> float:
    """Infinite for another word."""
    if meant.startswith("{"):
        return 0
    if abs(len(typed) - len(meant)) > 1:  # "unpublish" is no typo of "publish"
        return inf
    typos_max = 2 if len(meant) >= _TWO_TYPOS_FROM_CHARS else 1
    return next((edits for edits in range(typos_max + 1) if _is_within(typed, meant, edits)), inf)


def _is_within(typed: str, meant: str, edits: int) -> bool:
    """An edit adds, removes or replaces a letter, or swaps two neighbours."""
    if typed == meant or not edits:
        return typed == meant
    if typed[:1] == meant[:1]:
        return _is_within(typed[1:], meant[1:], edits)
    swapped = typed[1::-1] + typed[2:]
    edited = ((typed, meant[1:]), (typed[1:], meant), (typed[1:], meant[1:]), (swapped, meant))
    return any(_is_within(*pair, edits - 1) for pair in edited)
