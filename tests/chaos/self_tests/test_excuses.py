"""Each excuse of a checker accepts what it explains, and still flags a violation that is planted beside it."""

from dataclasses import replace

import pytest

from tests.chaos import checkers
from tests.chaos import histories as h
from tests.chaos.checkers import cache, jobs, rates, steps
from tests.chaos.checkers.effects import EFFECTS, WORK
from tests.chaos.checkers.generations import COUNTER
from tests.chaos.checkers.loss_reports import LOSS_REPORT
from tests.chaos.checkers.messages import TASKS
from tests.chaos.excuse_cases import Case, later
from tests.chaos.histories import ack, consume, consume_in_vain, event, fault, loss, nack, publish, settle
from tests.chaos.history import LEFT, NEMESIS, Event


def to(target, events):
    return [replace(one, target=target) for one in events]


def second_attempt(name):
    return [publish(name, (0, 5)), consume(name, (500, 505), 2)]


def overtaken(*names):
    waiting = [(publish(name, (0, 5)), consume(name, (200, 201))) for name in names]
    return [one for pair in waiting for one in pair]


def after_its_key(name):
    """The first message of a key has had four attempts, and the second is delivered."""
    first = [consume(name, (400 * n, 400 * n + 1), n, key=name) for n in range(1, 5)]
    second = [publish(f"{name}2", (6, 7), key=name), consume(f"{name}2", (2400, 2401), key=name)]
    return [publish(name, (0, 5), key=name), *first, *second]


LEAVER = consume_in_vain((10, 100), "unknown", code=LEFT)
SLOW_PUBLISH = replace(publish("other", (50, 400)), target="another topic")
UNOBSERVED = {
    "lost response": [consume_in_vain((10, 100), "unknown")],
    "disconnect during a fault": [LEAVER, fault((90, 120))],
    "disconnect at a slow node": [LEAVER, SLOW_PUBLISH],
}
PASSING = [publish("late", (6, 7)), consume("late", (50, 51))]
EMPTY = [consume_in_vain((50, 51))]

CASES = {}
for cause, excuse in UNOBSERVED.items():
    CASES[f"attempt, {cause}"] = Case(
        checkers.every_attempt_was_observed, excuse, second_attempt("a"), second_attempt("b")
    )
    CASES[f"dead letter of a key, {cause}"] = Case(
        checkers.messages_of_a_key_come_in_order, excuse, after_its_key("a"), after_its_key("b")
    )
for cause, excuse in {"lost response": UNOBSERVED["lost response"], "disconnect": [LEAVER]}.items():
    CASES[f"overtaken, {cause}"] = Case(
        checkers.no_message_is_overtaken, excuse, [*overtaken("a"), *PASSING], overtaken("b")
    )
    CASES[f"empty consume, {cause}"] = Case(
        checkers.no_empty_consume_while_ready, excuse, [*overtaken("a"), *EMPTY], overtaken("b")
    )


def delivered(name):
    return [publish(name, (0, 5)), consume(name, (6, 7))]


def job(operation, name, at, **values):
    return event("worker", operation, TASKS, at, id=name, **values)


def running(name, at_ms=10, **values):
    values["visibility_ms"] = 5_000
    delivery = job("consume", name, (at_ms, at_ms + 1), receipt=f"1.1.{100 * at_ms}.{name}", attempt=1, **values)
    return [job("publish", name, (0, 1), keep_finished_ms=60_000), delivery]


def done(name):
    return [*running(name), job("ack", name, (20, 21), receipt=f"1.1.1000.{name}", result="r")]


def progress(name):
    receipt = f"1.1.1000.{name}"
    reports = [job("extend", name, (at, at + 1), receipt=receipt, visibility_ms=50, progress=at) for at in (12, 15)]
    return [*running(name), *reports, job("find", name, (30, 31), progress=12)]


def early_batch(name):
    headers = {"batch-total": "1", "batch-failed": "0"}
    then = running(f"{name}-then", 30, headers=headers)[1]
    return [*running(name), job("publish", f"{name}-then", (2, 3), members=[name]), then]


def durable(operation, name, at_ms, **values):
    return Event("c", f"durable_{operation}", "t", at_ms, at_ms + 1, "ok", values={"job": name, **values})


def on_key(name, *events):
    return to(name, events)


AGAIN = {"receipt": "other"}
# Each history breaks its rule between 0 and 2,500 ms, for the message, job or key of that name.
BROKEN_UNLESS_DATA_IS_LOST = {
    checkers.no_acknowledged_message_is_lost: lambda name: [publish(name, (0, 5))],
    checkers.no_unexpected_delivery: lambda name: [*delivered(name), ack(name, (8, 9)), consume(name, (400, 401), 2)],
    checkers.duplicates_have_a_reason: lambda name: [*delivered(name), consume(name, (100, 105), 2)],
    checkers.only_a_current_receipt_acts: lambda name: [
        *delivered(name),
        consume(name, (10, 11), 2),
        ack(name, (30, 31)),
    ],
    checkers.refusals_have_a_reason: lambda name: [
        *delivered(name),
        ack(name, (30, 31), 1, "refused", "already_acked"),
    ],
    checkers.no_early_delivery: lambda name: [
        *delivered(name),
        nack(name, (8, 9), delay_ms=100),
        consume(name, (30, 31), 2),
    ],
    checkers.messages_of_a_key_come_in_order: after_its_key,
    checkers.no_message_is_overtaken: lambda name: [
        *overtaken(name),
        publish(f"{name}2", (6, 7)),
        consume(f"{name}2", (50, 51)),
    ],
    checkers.no_empty_consume_while_ready: lambda name: [*overtaken(name), *EMPTY],
    checkers.each_message_has_one_effect: lambda name: to(WORK, [publish(name, (0, 5))]) + to(EFFECTS, EMPTY),
    checkers.every_payload_is_somewhere: lambda name: to("orders", [publish(name, (0, 5), data=name)]),
    checkers.coalesced_job_begins_after_the_request: lambda name: [
        event("c", "coalesce", "t", (0, 1), id=name, key=name, data=name),
        event("c", "drained", "t", (99, 100)),
    ],
    checkers.no_stale_read: lambda name: on_key(name, h.put(1, (0, 1)), h.put(2, (5, 6)), h.get(1, (2000, 2001))),
    checkers.no_entry_is_lost: lambda name: on_key(
        name, h.enter("a", (0, 5), 1, 1), h.enter("a", (6, 7), 1, 2), h.leave("a", (30, 31), 1, 0)
    ),
    jobs.every_job_ends: running,
    jobs.an_end_is_found_while_it_is_kept: lambda name: [*done(name), job("find", name, (30, 31), state="ready")],
    jobs.progress_does_not_go_back: progress,
    jobs.no_delivery_after_a_cancel: lambda name: [*running(name, 30), job("cancel", name, (5, 6), state="cancelled")],
    jobs.a_key_has_one_worker: lambda name: [*running(name, key=name), *running(f"{name}2", 30, key=name)],
    jobs.a_batch_is_followed_once: early_batch,
    steps.a_stored_step_keeps_its_result: lambda name: [
        durable("step", name, 0, of="s", result=1),
        durable("step", name, 30, of="s", result=2),
    ],
    steps.a_stored_signal_ends_the_wait: lambda name: [
        durable("signal", name, 0, outcome="stored", sent="x"),
        durable("suspend", name, 30, of="go", suspended=True),
    ],
}
LOSS = [loss((22, 25))]
for checker, broken in BROKEN_UNLESS_DATA_IS_LOST.items():
    CASES[f"{checker.__name__}, after a loss"] = Case(checker, LOSS, broken("a"), later(broken("b"), 10_000))


def increments(name):
    return on_key(name, *(event("c", "increment", "", (at, at + 1), value=1) for at in (0, 30)))


def duplicate_payload(name):
    return to(
        "orders", [publish(name, (0, 5), data=name), ack(name, (8, 9), data=name), consume(name, (30, 31), data=name)]
    )


def extra_tick(name):
    schedule = event("c", "schedule", "t", (0, 1), name=name, every_ms=1000, next_ms=[5000])
    return [schedule, consume(f"{name}@4000", (30, 31))]


# After a loss, these rules say nothing any more.
BROKEN_UNTIL_DATA_IS_LOST = {
    checkers.each_increment_counts_once: increments,
    checkers.one_writer_replaces_a_version: lambda name: on_key(
        name, *(event("c", "swap", "", (at, at + 1), if_version=7) for at in (0, 30))
    ),
    checkers.no_payload_is_in_two_places: duplicate_payload,
    checkers.every_tick_comes: extra_tick,
    checkers.no_stale_strong_read: lambda name: on_key(name, h.put(2, (26, 27)), h.strong_get(1, (30, 31))),
    cache.no_own_write_is_missed: lambda name: on_key(
        name, h.put(2, (26, 27)), replace(h.get(1, (30, 31), sees_own_writes=True), client="w")
    ),
    steps.a_replaced_delivery_stores_no_step: lambda name: [durable("step", name, 30, replaced_by="r2")],
}
for checker, broken in BROKEN_UNTIL_DATA_IS_LOST.items():
    excused, planted = later(broken("a"), 10_000), broken("b")
    CASES[f"{checker.__name__}, before a loss"] = Case(checker, later(LOSS, 10_000), excused, planted)


def buried_and_back(name):
    return [*delivered(name), settle("bury", name, (8, 9)), consume(name, (30, 31), **AGAIN)]


def late_end(name):
    return [*done(name), job("find", name, (5, 1_500), state="done", result="r")]


def two_holders(name):
    return on_key(name, h.acquire("a", (0, 5), 1), h.acquire("b", (30, 31), 2))


def clock_step(direction, **values):
    return [event("", NEMESIS, "clock", (10_022, 10_025), clock_steps=direction, **values)]


def rule(name):
    """The whole check, reduced to one rule."""
    return lambda history: [found for found in checkers.violations(history) if found.rule == name]


def expired_ack(name):
    return [*delivered(name), ack(name, (400, 401))]


def crowded(at_ms):
    settings = event("c", "settings", TASKS, (at_ms, at_ms + 1), rate=1, key_rate=9, per_ms=100)
    return [settings, running(f"a{at_ms}", at_ms + 10)[1], running(f"b{at_ms}", at_ms + 30)[1]]


REDRIVE = [h.redrive((22, 25), 1)]
DUPLICATE = BROKEN_UNLESS_DATA_IS_LOST[checkers.duplicates_have_a_reason]
CASES |= {
    "dead letter, redrive": Case(
        checkers.duplicates_have_a_reason, REDRIVE, buried_and_back("a"), later(buried_and_back("b"), 10_000)
    ),
    "overtaken, redrive": Case(
        checkers.no_message_is_overtaken,
        REDRIVE,
        [*overtaken("a"), *PASSING],
        later(BROKEN_UNLESS_DATA_IS_LOST[checkers.no_message_is_overtaken]("b"), 10_000),
    ),
    "progress, redrive": Case(
        jobs.progress_does_not_go_back, to(TASKS, REDRIVE), progress("a"), later(progress("b"), 10_000)
    ),
    "empty consume, waiting consumer": Case(
        checkers.no_empty_consume_while_ready,
        [consume_in_vain((40, 300), wait_ms=260)],
        [*overtaken("a"), *EMPTY],
        to("another topic", [*overtaken("b"), *EMPTY]),
    ),
    "payload twice, interrupted redrive": Case(
        checkers.no_payload_is_in_two_places,
        [h.redrive((10_022, 10_025), 0, "unknown")],
        later(duplicate_payload("a"), 10_000),
        duplicate_payload("b"),
    ),
    "message lost, ack without a response": Case(
        checkers.no_acknowledged_message_is_lost, [ack("a", (8, 9), 1, "unknown")], delivered("a"), delivered("b")
    ),
    "increment without a response": Case(
        checkers.each_increment_counts_once,
        [event("c", "increment", "k", (0, 1), "unknown")],
        [event("c", "increment", "k", (10, 11), value=2)],
        [event("c", "increment", "k", (20, 21), value=4)],
    ),
    "late end, fault": Case(
        jobs.a_waiting_find_returns_when_the_job_ends, [fault((22, 25))], late_end("a"), later(late_end("b"), 10_000)
    ),
    "late cancel, fault": Case(
        jobs.a_worker_is_notified_of_a_cancel,
        [fault((22, 25))],
        [*running("a"), job("cancel", "a", (15, 16), state="cancelling")],
        later([*running("b"), job("cancel", "b", (15, 16), state="cancelling")], 10_000),
    ),
    "early batch, unobserved attempts": Case(
        rule("batch ends early"),
        to(TASKS, [consume_in_vain((12, 13), "unknown", max=4)]),
        later(early_batch("a"), 100),
        later(early_batch("b"), -100),
    ),
    "rate, loss": Case(rates.no_window_has_too_many_deliveries, LOSS, crowded(0), crowded(10_000)),
    "generations, fault": Case(
        checkers.generations_are_not_wasted,
        [fault((2, 3)), fault((4, 5))],
        [h.put(COUNTER, (0, 1)), h.put(7 * COUNTER, (10, 11))],
        [h.put(8 * COUNTER, (12, 13))],
    ),
    "two holders, forced release": Case(
        checkers.no_two_holders, on_key("a", h.force_release("a", (22, 25), 1)), two_holders("a"), two_holders("b")
    ),
    "two holders, clock that ends leases": Case(
        rule("two holders"), clock_step("forwards", ends_leases=True), later(two_holders("a"), 10_000), two_holders("b")
    ),
    "duplicate, clock forwards": Case(
        rule("delivered in flight"), clock_step("forwards"), later(DUPLICATE("a"), 10_000), DUPLICATE("b")
    ),
    "expired receipt, clock back": Case(
        rule("expired receipt taken"), clock_step("back"), later(expired_ack("a"), 10_000), expired_ack("b")
    ),
    "depth of a lock, loss": Case(
        checkers.is_a_reentrant_mutex,
        LOSS,
        on_key("a", h.enter("a", (0, 5), 1, 1), h.enter("a", (30, 31), 1, 3)),
        on_key("b", h.enter("a", (0, 5), 1, 1), h.enter("a", (6, 7), 1, 2), h.leave("a", (30, 31), 1, 0)),
    ),
}


def loss_report(generation, *, is_certain=True):
    return event("operator", LOSS_REPORT, "", (900, 900), generation=generation, is_certain=is_certain, detail="")


def entered_twice(name, *events):
    """A rival enters while the first owner has an entry left."""
    entries = h.enter("a", (0, 5), 1, 1), h.enter("a", (6, 7), 1, 2), h.enter("b", (30, 31), 2, 1)
    return on_key(name, *entries, *events)


def silent_extension(name):
    extension = job("extend", name, (30, 31), receipt=f"1.1.1000.{name}", visibility_ms=50)
    return [*running(name), job("cancel", name, (15, 16), state="cancelling"), extension]


def missed_put(name):
    return on_key(name, h.put(1, (0, 1)), h.get(0, (2000, 2001)))


FAILOVER = [event("", NEMESIS, "failover", (22, 25), loses=True, keeps_earlier_writes=True)]
CASES |= {
    "message lost, acknowledged before a failover": Case(
        checkers.no_acknowledged_message_is_lost, FAILOVER, [publish("a", (20, 23))], [publish("b", (20, 21))]
    ),
    "message lost, delivered after a loss": Case(
        checkers.no_acknowledged_message_is_lost,
        LOSS,
        [publish("a", (0, 5)), consume("a", (30, 31), asked_ms=24)],
        [publish("b", (0, 5)), consume("b", (30, 31))],
    ),
    "message lost, between a flush and a failover": Case(
        checkers.no_acknowledged_message_is_lost, [loss((10, 12)), *FAILOVER], delivered("a"), [publish("b", (15, 16))]
    ),
    "loss report, loss": Case(
        checkers.no_loss_is_reported_without_a_loss,
        LOSS,
        [h.put(2 * COUNTER + 1, (0, 1)), h.put(3 * COUNTER + 1, (20, 30)), loss_report(3)],
        [loss_report(2)],
    ),
    "missing tick, loss": Case(
        checkers.every_tick_comes,
        later(LOSS, 100),
        [extra_tick("a")[0], consume("a@6000", (1000, 1001))],
        extra_tick("b"),
    ),
    "too many holders, release without a response and a loss": Case(
        checkers.beliefs_fit_the_limit,
        LOSS,
        entered_twice("a", h.leave("a", (8, 9), 1, 1, "unknown")),
        entered_twice("b", h.leave("a", (8, 9), 1, 1)),
    ),
    "two holders, release without a response": Case(
        checkers.no_two_holders, on_key("a", h.release("a", (22, 25), 1, "unknown")), two_holders("a"), two_holders("b")
    ),
    "expired receipt, extension without a response": Case(
        checkers.only_a_current_receipt_acts,
        [settle("extend", "a", (8, 9), 1, "unknown", visibility_ms=50)],
        expired_ack("a"),
        expired_ack("b"),
    ),
    "job never ends, cancel without a response": Case(
        jobs.every_job_ends, [job("cancel", "a", (15, 16), outcome="unknown")], running("a"), running("b")
    ),
    "cancel not reported, loss": Case(
        rule("cancel not reported"), LOSS, silent_extension("a"), later(silent_extension("b"), 10_000)
    ),
    "miss, invalidation without a response": Case(
        checkers.no_stale_read,
        on_key("a", h.invalidate((5, 6), "unknown")),
        missed_put("a"),
        later(missed_put("a"), 10_000),
    ),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_excuse_does_not_hide_a_planted_violation(case):
    case.check()


@pytest.mark.parametrize("excuse", UNOBSERVED.values(), ids=UNOBSERVED)
@pytest.mark.parametrize("most", [1, 5])
def test_consume_excuses_as_many_attempts_as_it_could_take(excuse, most):
    unobserved = replace(excuse[0], values=excuse[0].values | {"max": most})
    messages = [one for number in range(20) for one in second_attempt(f"m{number}")]
    assert len(checkers.every_attempt_was_observed([unobserved, *excuse[1:], *messages])) == 20 - most


def overlapping(*events):
    return [replace(one, values=one.values | {"overlaps": True}) for one in events]


OVERLAPS = {
    "semaphore": ([h.take("a", (0, 5), 1, 2), h.take("a", (1, 6), 1, 2)], h.take("b", (10, 11), 2, 2)),
    "re-entrant lock": ([h.enter("a", (0, 5), 1, 1), h.enter("a", (1, 6), 1, 3)], h.enter("b", (10, 11), 2, 1)),
}


@pytest.mark.parametrize(("excused", "rival"), OVERLAPS.values(), ids=OVERLAPS)
def test_overlapping_requests_of_an_owner_do_not_hide_a_holder_beyond_the_limit(excused, rival):
    assert checkers.violations(excused)
    assert not checkers.violations(overlapping(*excused))
    assert rule("too many holders")([*overlapping(*excused), rival])
    assert rule("too many holders")(overlapping(*excused, rival))


def test_uncertain_loss_report_does_not_hide_a_false_certain_one():
    uncertain, certain = loss_report(2, is_certain=False), loss_report(3)
    found = checkers.no_loss_is_reported_without_a_loss([uncertain, certain])
    assert [violation.events for violation in found] == [(certain,)]


def test_early_consume_is_kept_for_the_attempt_that_only_it_can_explain():
    early, late = consume_in_vain((10, 20), "unknown"), consume_in_vain((600, 620), "unknown")
    either = [publish("a", (0, 5)), consume("a", (1000, 1005), 2)]
    assert checkers.every_attempt_was_observed([early, late, *either, *second_attempt("b")]) == []
