"""Mutual exclusion checkers: while a writer's lease runs, there is no other writer and no reader."""

from dataclasses import dataclass, replace

from tests.chaos.checkers.lease import lease_end_ms, token_of
from tests.chaos.history import Event, History, Violation, by_target, conflict, select

LOST_CODES = ("lock_lost", "lock_not_held", "token_stale")
"""The error codes that mean that a client no longer holds the lock."""
ROUNDING_MS = 1.0
"""Replies round the remaining lease down to whole milliseconds."""
DRIFT = 0.02
"""The share by which Redis's clock may run ahead of the holder's clock."""
OPERATIONS = ("acquire", "renew", "upgrade", "downgrade", "release", "force_release")


@dataclass(slots=True)
class Hold:
    """An interval in which a client may rely on a lock because of one reply, `since`.

    It starts when the reply arrives. It ends when the promised lease expires, or when the client releases the lock, is
    notified that it lost it, or is force-released. Each successful reply starts a new hold and leaves the earlier ones
    running, because a renewal never shortens a lease.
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
    """Return the holds of one resource. `events` must be ordered by invocation."""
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
    """Return the earliest time at which this event ends the earlier holds, or infinity if it does not end them."""
    if event.outcome == "refused":
        # Any other refusal changes nothing, so the lease continues.
        return event.completed_ms if event.code in LOST_CODES else float("inf")
    return event.invoked_ms if event.operation == "release" else float("inf")


def _let_readers_in(of_grant: list[Hold], downgrade: Event) -> list[Hold]:
    """End a grant's exclusive holds when the downgrade is sent, and return their remainders as shared holds."""
    rest = [replace(hold, is_exclusive=False, start_ms=max(hold.start_ms, downgrade.invoked_ms)) for hold in of_grant]
    for hold in of_grant:
        hold.end_ms = min(hold.end_ms, downgrade.invoked_ms) if hold.is_exclusive else hold.end_ms
    of_grant += rest
    return rest


def _end_forced(found: list[Hold], forced: list[Event]) -> None:
    """End the holds that a forced release names by `owner` and `token`, if they were requested before its reply."""
    for event in (event for event in forced if event.outcome != "refused"):
        until_ms = event.completed_ms if event.outcome == "ok" else float("inf")
        for hold in found:
            is_meant = (hold.client, hold.token) == (event.values["owner"], event.values["token"])
            if is_meant and hold.since.asked_ms < until_ms:
                hold.end_ms = min(hold.end_ms, event.invoked_ms)


def no_two_holders(history: History) -> list[Violation]:
    """Report each hold that began while an incompatible hold was running."""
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
    """Check that a renewal or a mode change reports no shorter lease than earlier replies had promised."""
    found = []
    for resource, events in by_target(select(history, *OPERATIONS)).items():
        longest: dict[int, Hold] = {}
        for hold in holds(events):
            before = longest.get(id(hold.grant))
            short_ms = before.end_ms - hold.since.completed_ms - float(hold.since.values["ttl_ms"]) if before else 0.0
            is_later = before is not None and hold.since.invoked_ms > before.since.completed_ms
            passed_ms = hold.since.completed_ms - before.since.invoked_ms if before else 0.0
            if before is not None and is_later and short_ms > ROUNDING_MS + DRIFT * passed_ms:
                says = f"{resource}: {hold.client} received a lease that ends {short_ms:.2f} ms before the one it had"
                found.append(conflict("lease shortened", says, before.since, hold.since))
            if before is None or before.end_ms < hold.end_ms:
                longest[id(hold.grant)] = hold
    return found


def _sent_ms(event: Event) -> float:
    """Return when the request was sent. A retried renewal counts from its first send, whose reply it may repeat."""
    return event.invoked_ms if event.operation == "acquire" else event.asked_ms


def no_renewal_after_force_release(history: History) -> list[Violation]:
    """Check that no renewal or repeated acquire succeeds after a forced release, even if Redis lost data since."""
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
