"""The fencing token checker: the tokens of a resource strictly increase in real time.

An upgrade counts as a grant.
"""

from tests.chaos.checkers.lease import token_of
from tests.chaos.history import Event, History, Violation, by_target, conflict, select

RULE = "tokens rise"


def tokens_rise(history: History) -> list[Violation]:
    """Check that tokens are distinct, and that a grant has a higher token than all grants completed before it."""
    found = []
    for resource, grants in by_target(select(history, "acquire", "upgrade", outcome="ok")).items():
        found += _distinct(resource, grants)
        found += _in_order(resource, grants)
    return found


def _distinct(resource: str, grants: list[Event]) -> list[Violation]:
    seen: dict[int, Event] = {}
    found = []
    for grant in grants:
        token = token_of(grant)
        if token in seen:
            found.append(conflict(RULE, f"{resource} was granted twice with token {token}", seen[token], grant))
        seen[token] = grant
    return found


def _in_order(resource: str, grants: list[Event]) -> list[Violation]:
    answered = sorted(grants, key=lambda grant: grant.completed_ms)
    highest: Event | None = None
    at = 0
    found = []
    for grant in sorted(grants, key=lambda grant: grant.asked_ms):
        while answered[at].completed_ms < grant.asked_ms:
            if highest is None or token_of(answered[at]) > token_of(highest):
                highest = answered[at]
            at += 1
        if highest is not None and token_of(grant) < token_of(highest):
            says = f"{resource}: the later grant has token {token_of(grant)}, the earlier a higher one"
            found.append(conflict(RULE, says, highest, grant))
    return found
