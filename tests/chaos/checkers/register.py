"""Checkers for the registers that lock holders write: no update is lost, and stale writers are refused.

Register events take no time and are ordered by their value `turn`. `read` has the current `version`. `write` has the
version that it read, `base`, and the new `version`. A *guarded* register takes a fencing token and must refuse one
below the highest it has seen. A *plain* register accepts any write, so clients write it only during their lease.
"""

from tests.chaos.history import Event, History, Violation, by_target, conflict, select

GUARDED = "guarded"
PLAIN = "plain"


def no_guarded_update_is_lost(history: History) -> list[Violation]:
    """Check that each accepted write of a guarded register is based on the previous write."""
    return _lost("guarded update lost", history, GUARDED)


def no_plain_update_is_lost(history: History) -> list[Violation]:
    """Check that each write of a plain register is based on the previous write. Only the lock protects it."""
    return _lost("plain update lost", history, PLAIN)


def _register(history: History, kind: str) -> dict[str, list[Event]]:
    of_kind = [event for event in select(history, "read", "write") if event.values["register"] == kind]
    return by_target(sorted(of_kind, key=lambda event: int(event.values["turn"])))


def _lost(rule: str, history: History, kind: str) -> list[Violation]:
    found = []
    for name, events in _register(history, kind).items():
        last: Event | None = None
        for event in events:
            if event.operation != "write" or event.outcome != "ok":
                continue
            if last is not None and event.values["base"] != last.values["version"]:
                says = f"{name}: version {last.values['version']} was overwritten by a writer that had not read it"
                found.append(conflict(rule, says, last, event))
            last = event
    return found


def stale_writers_fail(history: History) -> list[Violation]:
    """Check that a guarded register accepts no lower token than before, and no equal token from another owner."""
    rule = "stale writer accepted"
    found = []
    for name, events in _register(history, GUARDED).items():
        highest: Event | None = None
        for event in events:
            if event.outcome != "ok":
                continue
            if highest is not None:
                token, known = event.values["token"], highest.values["token"]
                if token < known:
                    found.append(conflict(rule, f"{name} accepted token {token} after {known}", highest, event))
                    continue
                if token == known and event.values["owner"] != highest.values["owner"]:
                    says = f"{name} accepted token {token} from two owners"
                    found.append(conflict(rule, says, highest, event))
            highest = event
    return found
