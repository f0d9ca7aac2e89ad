"""Holds that operators ended: the latest decisions for display, and the tokens that no node may accept."""

from bisect import bisect_left, insort

from simpul_server.decisions.replicated.commands import ForceRelease, Outcome, Place
from simpul_server.decisions.replicated.state import Forced, State
from simpul_server.keys import partition_number

FORCED_KEPT = 64
FORCED_HOLDS_KEPT = 1_000
"""Maximum number of holds in all records together. The newest record is always kept completely."""
FORCED_TOKENS_KEPT = 1_000
"""Maximum number of tokens for each partition; the highest ones are kept. After a loss of data, lower tokens count as
ended: see `may_have_ended`."""


def force_release(state: State, command: ForceRelease, place: Place) -> Outcome:
    state.forced.append(Forced(place.index, place.at_ms, command.resource, command.holds, command.reason))
    _remember_tokens(state, state.forced[-1])
    del state.forced[:-FORCED_KEPT]
    while len(state.forced) > 1 and sum(len(entry.holds) for entry in state.forced) > FORCED_HOLDS_KEPT:
        del state.forced[0]
    return Outcome("ok", {"index": place.index})


def _remember_tokens(state: State, forced: Forced) -> None:
    tokens = state.forced_tokens.setdefault(partition_number(forced.resource.encode()), [])
    for _, token in forced.holds:
        if not _has(tokens, token):
            insort(tokens, token)
    del tokens[:-FORCED_TOKENS_KEPT]


def has_ended(state: State, partition: int, token: int) -> bool:
    """Whether an operator is known to have ended the hold with this token."""
    tokens = state.forced_tokens.get(partition)
    return tokens is not None and _has(tokens, token)


def may_have_ended(state: State, partition: int, token: int) -> bool:
    """The same, but also True if the token is too old to be known."""
    tokens = state.forced_tokens.get(partition, [])
    return _has(tokens, token) or (len(tokens) >= FORCED_TOKENS_KEPT and token < tokens[0])


def _has(tokens: list[int], token: int) -> bool:
    at = bisect_left(tokens, token)
    return at < len(tokens) and tokens[at] == token
