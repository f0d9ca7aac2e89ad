"""At most one exclusive holder at any moment, and no reader beside a writer, while their leases run."""

from dataclasses import dataclass, replace

from tests.chaos.checkers.lease import lease_end_ms, token_of
from tests.chaos.history import Event, History, Violation, by_target, conflict, select

LOST_CODES = ("lock_lost", "lock_not_held", "token_stale")
"""Refusals that tell a holder that it holds no more."""
ROUNDING_MS = 1.0
"""What is left of a lease is answered in whole milliseconds, cut off."""
DRIFT = 0.02
"""How much more of a lease may have passed for Redis than for its holder, who counts on the longer one."""
OPERATIONS = ("acquire", "renew", "upgrade", "downgrade", "release", "force_release")


@dataclass(slots=True)
class Hold:
    """A time during which a client may count on a lock because of one answer, `since`.

    It begins with the receipt of the answer. It ends with the lease that the answer promised, or when the client lets
    go, is told that it has lost the lock, or is made to release it. Every answer of a grant begins a hold of its own,
    and none ends the one before: a renewal never shortens a lease.
    """

    grant: Event
    since: Event
    is_exclusive: bool
    start_ms: float
    end_ms: float

    @property
    def client(self) -> str:
        return self.grant.client

    @property
    def token(self) -> int:
        return token_of(self.since)


def holds(events: list[Event]) -> list[Hold]:
    """The holds of one resource, from its events by invocation."""
    found: list[Hold] = []
    current: dict[str, list[Hold]] = {}
    for event in events:
        if event.operation == "force_release":
            continue
        if event.operation == "acquire":
            if event.outcome == "ok":
                current[event.client] = [_hold(event, event)]
                found += current[event.client]
            continue
        of_grant = current.get(event.client, [])
        if not of_grant or event.values["token"] != of_grant[-1].token:
            continue
        if event.operation == "downgrade" and event.outcome != "refused":
            found += _let_readers_in(of_grant, event)
        end_ms = _end_by(event)
        for hold in of_grant:
            hold.end_ms = min(hold.end_ms, end_ms)
        if event.operation != "release" and event.outcome == "ok":
            of_grant.append(_hold(of_grant[0].grant, event))
            found.append(of_grant[-1])
    _end_forced(found, [event for event in events if event.operation == "force_release"])
    return [hold for hold in found if hold.start_ms < hold.end_ms]


def _hold(grant: Event, since: Event) -> Hold:
    is_exclusive = {"upgrade": True, "downgrade": False}.get(
        since.operation, grant.values.get("mode", "exclusive") == "exclusive"
    )
    return Hold(grant, since, is_exclusive, since.completed_ms, lease_end_ms(since))


def _end_by(event: Event) -> float:
    """When the holds before this event end because of it, at the earliest."""
    if event.outcome == "refused":
        # Any other refusal changed nothing: the lease runs on.
        return event.completed_ms if event.code in LOST_CODES else float("inf")
    return event.invoked_ms if event.operation == "release" else float("inf")


def _let_readers_in(of_grant: list[Hold], downgrade: Event) -> list[Hold]:
    """End the exclusive holds of a grant with the sending of a downgrade; what is left of them, shared."""
    rest = [replace(hold, is_exclusive=False, start_ms=max(hold.start_ms, downgrade.invoked_ms)) for hold in of_grant]
    for hold in of_grant:
        hold.end_ms = min(hold.end_ms, downgrade.invoked_ms) if hold.is_exclusive else hold.end_ms
    of_grant += rest
    return rest


def _end_forced(found: list[Hold], forced: list[Event]) -> None:
    """A forced release ends what was granted or renewed before its answer. It names the `owner` and the `token`."""
    for event in (event for event in forced if event.outcome != "refused"):
        until_ms = event.completed_ms if event.outcome == "ok" else float("inf")
        for hold in found:
            is_meant = (hold.client, hold.token) == (event.values["owner"], event.values["token"])
            if is_meant and hold.since.asked_ms < until_ms:
                hold.end_ms = min(hold.end_ms, event.invoked_ms)


def no_two_holders(history: History) -> list[Violation]:
    """One violation for each hold that began while another, incompatible one ran."""
    found = []
    for resource, events in by_target(select(history, *OPERATIONS)).items():
        running: list[Hold] = []
        for hold in sorted(holds(events), key=lambda hold: hold.start_ms):
            running = [rival for rival in running if rival.end_ms > hold.start_ms]
            rivals = [one for one in running if one.grant is not hold.grant and (one.is_exclusive or hold.is_exclusive)]
            if rivals:
                rival = max(rivals, key=lambda one: one.end_ms)
                found.append(conflict("two holders", _describe(resource, rival, hold), rival.since, hold.since))
            running.append(hold)
    return found


def _describe(resource: str, one: Hold, other: Hold) -> str:
    return (
        f"{one.client} holds {resource} until {one.end_ms:.2f} ms, {other.client} from "
        f"{other.start_ms:.2f} ms: {min(one.end_ms, other.end_ms) - other.start_ms:.2f} ms together"
    )


def no_answer_shortens_a_lease(history: History) -> list[Violation]:
    """A renewal or a change of mode answers no less than what is left by the answers that came before it was sent."""
    found = []
    for resource, events in by_target(select(history, *OPERATIONS)).items():
        longest: dict[int, Hold] = {}
        for hold in holds(events):
            before = longest.get(id(hold.grant))
            short_ms = before.end_ms - hold.since.completed_ms - float(hold.since.values["ttl_ms"]) if before else 0.0
            is_later = before is not None and hold.since.invoked_ms > before.since.completed_ms
            passed_ms = hold.since.completed_ms - before.since.invoked_ms if before else 0.0
            if before is not None and is_later and short_ms > ROUNDING_MS + DRIFT * passed_ms:
                says = (
                    f"{resource}: {hold.client} was told of a lease that ends {short_ms:.2f} ms before the one it had"
                )
                found.append(conflict("lease shortened", says, before.since, hold.since))
            if before is None or before.end_ms < hold.end_ms:
                longest[id(hold.grant)] = hold
    return found


def _sent_ms(event: Event) -> float:
    """A repeated renewal may answer what the first one did."""
    return event.invoked_ms if event.operation == "acquire" else event.asked_ms


def what_was_ended_by_force_is_not_renewed(history: History) -> list[Violation]:
    """Whatever Redis lost since. A repeated acquire is not told of it any more, either."""
    found = []
    for resource, events in by_target(select(history, *OPERATIONS)).items():
        renewals = [event for event in events if event.operation in ("acquire", "renew") and event.outcome == "ok"]
        for forced in (event for event in events if event.operation == "force_release" and event.outcome == "ok"):
            ended = forced.values["owner"], forced.values["token"]
            late = [
                event
                for event in renewals
                if (event.client, event.values["token"]) == ended and _sent_ms(event) > forced.completed_ms
            ]
            if late:
                says = f"{resource}: {late[0].client} renewed a hold that had been ended by force"
                found.append(conflict("ended hold renewed", says, forced, late[0]))
    return found
