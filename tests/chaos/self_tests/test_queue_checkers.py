"""Each rule on queues flags the smallest history that breaks it, and passes its twin that does not."""

from dataclasses import replace

import pytest

from tests.chaos.checkers import QUEUES, violations
from tests.chaos.checkers.effects import EFFECTS, WORK
from tests.chaos.histories import At, ack, consume, consume_in_vain, event, fault, loss, nack, publish, redrive, settle
from tests.chaos.history import LEFT, Event, Outcome


def in_family(topic: str, one: Event) -> Event:
    """Of topics that share their dead letters."""
    return replace(one, target=topic)


DELIVERED = (publish("m", (0, 5)), consume("m", (6, 7)))


def work(one: Event) -> Event:
    return replace(one, target=WORK)


def finish(name: str, effect: str, at: At, attempt: int = 1, outcome: Outcome = "ok") -> list[Event]:
    """A group: one ack and one publish."""
    return [work(ack(name, at, attempt, outcome)), replace(publish(effect, at, outcome, data=name), target=EFFECTS)]


def seen(effect: str, name: str, at: At) -> list[Event]:
    """Taken and done with."""
    later = (at[1] + 1, at[1] + 2)
    return [replace(one, target=EFFECTS) for one in (consume(effect, at, data=name), ack(effect, later))]


TAKEN = [work(one) for one in DELIVERED]
AGAIN = work(consume("m", (400, 401), 2))

SCHEDULE = event("c", "schedule", "t", (0, 1), name="s", every_ms=1000, next_ms=[5000, 6000, 7000], data=1)


def done_tick(tick: int, at_ms: float, attempt: int = 1) -> list[Event]:
    name = f"s@{tick}"
    return [consume(name, (at_ms, at_ms + 1), attempt, data=1), ack(name, (at_ms + 2, at_ms + 3), attempt)]


BAD: dict[str, tuple[str, list[Event]]] = {
    "nobody got it": ("message lost", [publish("m", (0, 5))]),
    "never acked": ("message lost", [*DELIVERED]),
    "an ack that was refused": (
        "message lost",
        [*DELIVERED, ack("m", (400, 401), outcome="refused", code="receipt_expired")],
    ),
    "published after the loss, and lost": ("message lost", [loss((0, 10)), publish("m", (11, 12))]),
    "never published": ("message out of nowhere", [consume("m", (6, 7))]),
    "a publish that was refused": (
        "message out of nowhere",
        [publish("m", (0, 5), "refused"), consume("m", (6, 7)), ack("m", (8, 9))],
    ),
    "delivered before it was published": (
        "message out of nowhere",
        [consume("m", (0, 5)), publish("m", (6, 7)), ack("m", (8, 9))],
    ),
    "another payload": (
        "message changed",
        [publish("m", (0, 5), data=1), consume("m", (6, 7), data=2), ack("m", (8, 9))],
    ),
    "another key": ("message changed", [publish("m", (0, 5), key="k"), consume("m", (6, 7)), ack("m", (8, 9))]),
    "one receipt for two deliveries": (
        "receipt given twice",
        [*DELIVERED, consume("m", (400, 401)), ack("m", (402, 403))],
    ),
    "back from an ack": (
        "acked message delivered",
        [*DELIVERED, ack("m", (8, 9)), consume("m", (400, 401), 2)],
    ),
    "back from an ack before the loss that did not touch it": (
        "acked message delivered",
        [loss((0, 1)), publish("m", (2, 5)), consume("m", (6, 7)), ack("m", (8, 9)), consume("m", (400, 401), 2)],
    ),
    "two consumers at a time": (
        "delivered in flight",
        [*DELIVERED, consume("m", (100, 105), 2), ack("m", (110, 111), 2)],
    ),
    "two consumers at a time, nobody knows who was first": (
        "delivered in flight",
        [publish("m", (0, 5)), consume("m", (6, 20)), consume("m", (8, 15), 2), ack("m", (21, 22), 2)],
    ),
    "delivered again within what was extended": (
        "delivered in flight",
        [
            *DELIVERED,
            settle("extend", "m", (200, 201), visibility_ms=300),
            consume("m", (400, 401), 2),
            ack("m", (402, 403), 2),
        ],
    ),
    "shortened by an extension": (
        "delivered in flight",
        [*DELIVERED, settle("extend", "m", (8, 9), visibility_ms=50), consume("m", (60, 61), 2), ack("m", (62, 63), 2)],
    ),
    "a nack that was refused ends nothing": (
        "delivered in flight",
        [*DELIVERED, nack("m", (8, 9), outcome="refused"), consume("m", (10, 11), 2), ack("m", (12, 13), 2)],
    ),
    "a count that begins anew": (
        "attempts do not rise",
        [
            *DELIVERED,
            consume("m", (400, 401), receipt="other"),
            event("c", "ack", "t", (402, 403), id="m", receipt="other"),
        ],
    ),
    "a sixth delivery": (
        "delivered too often",
        [
            publish("m", (0, 5)),
            *(consume("m", (400 * n, 400 * n + 1), n) for n in range(1, 7)),
            ack("m", (2402, 2403), 6),
        ],
    ),
    "back from the dead": (
        "dead letter delivered",
        [
            *DELIVERED,
            settle("bury", "m", (8, 9)),
            redrive((10, 11), 0),
            consume("m", (400, 401), 2),
            ack("m", (402, 403), 2),
        ],
    ),
    "an ack by a superseded receipt": (
        "superseded receipt taken",
        [*DELIVERED, consume("m", (300, 305), 2), ack("m", (306, 307))],
    ),
    "an ack after its time": (
        "expired receipt taken",
        [*DELIVERED, ack("m", (315, 316))],
    ),
    "said to be acked": (
        "refused without a reason",
        [*DELIVERED, settle("nack", "m", (8, 9), 1, "refused", code="already_acked"), ack("m", (10, 11))],
    ),
    "said to be over": (
        "refused without a reason",
        [*DELIVERED, settle("ack", "m", (8, 9), 1, "refused", code="receipt_expired"), ack("m", (10, 11))],
    ),
    "refused after a restart of Redis that lost nothing": (
        "refused without a reason",
        [
            *DELIVERED,
            fault((8, 9)),
            ack("m", (10, 11), outcome="refused", code="receipt_superseded"),
            consume("m", (400, 401), 2),
            ack("m", (402, 403), 2),
        ],
    ),
    "an attempt counted for a consumer that had gone away": (
        "attempt of nobody",
        [
            publish("m", (0, 5)),
            consume_in_vain((0, 4), "unknown", code=LEFT, wait_ms=100),
            consume("m", (310, 315), 2),
            ack("m", (316, 317), 2),
        ],
    ),
    "a dead letter that met its id in the topic of the dead": (
        "payload lost",
        [
            *(in_family("orders", one) for one in (publish("17", (0, 5), data="a"), publish("18", (0, 5), data="c"))),
            in_family("bills", publish("17", (6, 7), data="b")),
            in_family("graves", consume("17", (8, 9), data="a")),
            in_family("graves", ack("17", (10, 11), data="a")),
            in_family("orders", ack("18", (10, 11), data="c")),
        ],
    ),
    "a dead letter that stayed where it was": (
        "payload twice",
        [
            in_family("orders", publish("17", (0, 5), data="a")),
            in_family("graves", consume("17", (8, 9), data="a")),
            in_family("graves", ack("17", (10, 11), data="a")),
            in_family("orders", consume("17", (12, 13), data="a")),
        ],
    ),
    "before its delay": (
        "delivered early",
        [publish("m", (0, 5), delay_ms=100), consume("m", (90, 95)), ack("m", (96, 97))],
    ),
    "before the delay of a nack": (
        "delivered early",
        [*DELIVERED, nack("m", (8, 9), delay_ms=100), consume("m", (95, 100), 2), ack("m", (106, 107), 2)],
    ),
    "the next of a key before the first": (
        "order of a key",
        [
            publish("a", (0, 5), key="k"),
            publish("b", (6, 7), key="k"),
            consume("b", (8, 9), key="k"),
            ack("b", (10, 11)),
            consume("a", (12, 13), key="k"),
            ack("a", (14, 15)),
        ],
    ),
    "a batch of a key out of order": (
        "order of a key",
        [
            publish("a", (0, 5), key="k", batch="x", place=0),
            publish("b", (0, 5), key="k", batch="x", place=1),
            consume("b", (8, 9), key="k"),
            ack("b", (10, 11)),
            consume("a", (12, 13), key="k"),
            ack("a", (14, 15)),
        ],
    ),
    "a nack lets the next of its key pass": (
        "order of a key",
        [
            publish("a", (0, 5), key="k"),
            publish("b", (6, 7), key="k"),
            consume("a", (8, 9), key="k"),
            nack("a", (10, 11)),
            consume("b", (12, 13), key="k"),
            ack("b", (14, 15)),
            consume("a", (16, 17), 2, key="k"),
            ack("a", (18, 19), 2),
        ],
    ),
    "two of a key in flight": (
        "two of a key",
        [
            publish("a", (0, 5), key="k"),
            publish("b", (0, 5), key="k"),
            consume("a", (8, 9), key="k"),
            consume("b", (10, 11), key="k"),
            ack("a", (12, 13)),
            ack("b", (14, 15)),
        ],
    ),
    "a lower priority first": (
        "overtaken",
        [
            publish("low", (0, 5)),
            publish("high", (6, 7), priority=9),
            consume("low", (8, 9)),
            consume("high", (10, 11)),
            ack("low", (12, 13)),
            ack("high", (14, 15)),
        ],
    ),
    "the younger one first": (
        "overtaken",
        [
            publish("a", (0, 5)),
            publish("b", (6, 7)),
            consume("b", (8, 9)),
            consume("a", (10, 11)),
            ack("a", (12, 13)),
            ack("b", (14, 15)),
        ],
    ),
    "a message that lost its place after a consumer had left": (
        "overtaken",
        [
            publish("a", (0, 5)),
            consume_in_vain((6, 7), "unknown", code=LEFT),
            publish("b", (9, 10)),
            consume("b", (11, 13)),
            consume("a", (14, 15)),
            ack("a", (16, 17)),
            ack("b", (18, 19)),
        ],
    ),
    "nothing for a consumer": (
        "sent away",
        [publish("m", (0, 5)), consume_in_vain((6, 7)), consume("m", (8, 9)), ack("m", (10, 11))],
    ),
    # Work that is acknowledged together with its effect
    "the ack took effect alone": ("no effect", [*TAKEN, *finish("m", "e", (8, 20), outcome="unknown")]),
    "two workers, two effects": (
        "more than one effect",
        [
            *(*TAKEN, *finish("m", "e1", (8, 20), outcome="unknown"), AGAIN, *finish("m", "e2", (402, 410), 2)),
            *(*seen("e1", "m", (500, 501)), *seen("e2", "m", (510, 511))),
        ],
    ),
    # Schedules
    "one was left out": ("tick missing", [SCHEDULE, *done_tick(5000, 10), *done_tick(7000, 2010)]),
    "the first was left out": ("tick missing", [SCHEDULE, *done_tick(6000, 1010)]),
    "one that is none": ("tick out of nowhere", [SCHEDULE, *done_tick(5000, 10), *done_tick(5500, 510)]),
    "one that was before it began": ("tick out of nowhere", [SCHEDULE, *done_tick(4000, 10), *done_tick(5000, 20)]),
    "one that came again when it was done": (
        "acked message delivered",
        [SCHEDULE, *done_tick(5000, 10), *done_tick(5000, 400, 2)],
    ),
    "one of another schedule": ("message out of nowhere", [SCHEDULE, consume("r@5000", (10, 11), data=1)]),
    "with another payload": (
        "message changed",
        [SCHEDULE, consume("s@5000", (10, 11), data=2), ack("s@5000", (12, 13))],
    ),
}

GOOD: dict[str, list[Event]] = {
    "nothing for a consumer while one whose response was lost had the message": [
        publish("m", (0, 5)),
        consume_in_vain((6, 7), "unknown"),
        consume_in_vain((8, 9)),
        consume("m", (10, 11)),
        ack("m", (12, 13)),
    ],
    "delivered twice and acked once": [
        *DELIVERED,
        consume("m", (400, 401), 2),
        ack("m", (402, 403), 1, "refused", "receipt_superseded"),
        ack("m", (404, 405), 2),
    ],
    "an attempt of a consumer that had gone away as its node died": [
        publish("m", (0, 5)),
        consume_in_vain((0, 4), "unknown", code=LEFT, wait_ms=100),
        fault((8, 50)),
        consume("m", (310, 315), 2),
        ack("m", (316, 317), 2),
    ],
    "a message that a leaving consumer hid from two concurrent ones": [
        publish("a", (0, 5)),
        consume_in_vain((6, 12), "unknown", code=LEFT),
        consume_in_vain((7, 8)),
        publish("b", (9, 10)),
        consume("b", (11, 13)),
        consume("a", (14, 15)),
        ack("a", (16, 17)),
        ack("b", (18, 19)),
    ],
    "two dead letters with one id": [
        in_family("orders", publish("17", (0, 5), data="a")),
        in_family("bills", publish("17", (6, 7), data="b")),
        *(in_family("graves", consume("17", (8, 9), data=data)) for data in "ab"),
        *(in_family("graves", ack("17", (10, 11), data=data)) for data in "ab"),
    ],
    "an earlier receipt after a loss": [
        *DELIVERED,
        nack("m", (8, 9)),
        consume("m", (10, 11), 2),
        loss((12, 13)),
        ack("m", (14, 15)),
    ],
    "an ack whose answer was lost": [*DELIVERED, ack("m", (8, 9), outcome="unknown")],
    "refused after an ack whose answer was lost": [
        *DELIVERED,
        ack("m", (8, 9), outcome="unknown"),
        ack("m", (10, 11), outcome="refused", code="already_acked"),
    ],
    "a publish of unknown outcome": [publish("m", (0, 5), "unknown")],
    "delivered while its publish was being answered": [publish("m", (0, 50)), consume("m", (6, 7)), ack("m", (8, 9))],
    "published again by a client whose response was lost": [
        publish("m", (0, 5), "unknown"),
        publish("m", (6, 7)),
        consume("m", (8, 9)),
        ack("m", (10, 11)),
    ],
    "from before the loss": [publish("m", (0, 5)), loss((10, 20))],
    "published while data was being lost": [loss((0, 10)), publish("m", (5, 12))],
    "an ack that was lost": [*DELIVERED, ack("m", (8, 9)), loss((10, 11)), consume("m", (12, 13), 1, receipt="other")],
    "a delivery that was lost": [
        *DELIVERED,
        loss((10, 11)),
        ack("m", (12, 13), 1, "refused", "receipt_expired"),
        consume("m", (14, 15), 1, receipt="other"),
        event("c", "ack", "t", (16, 17), id="m", receipt="other"),
    ],
    "an ack while the next delivery is in flight": [
        publish("m", (0, 5)),
        consume("m", (6, 7), visibility_ms=80),
        consume("m", (80, 120), 2),
        ack("m", (84, 115), 1),
    ],
    "an ack at the last moment of what was extended": [
        *DELIVERED,
        settle("extend", "m", (200, 210), visibility_ms=300),
        ack("m", (510, 511)),
    ],
    "two deliveries of one consume that was repeated": [
        publish("m", (0, 5)),
        consume_in_vain((6, 100), "unknown"),
        consume("m", (350, 400), 2, asked_ms=6, visibility_ms=80),
        consume("m", (401, 402), 3),
        ack("m", (403, 404), 3),
    ],
    "requeued, and the response was lost": [
        *DELIVERED,
        nack("m", (8, 9), outcome="unknown"),
        consume("m", (10, 11), 2),
        ack("m", (12, 13), 2),
    ],
    "redriven": [
        *DELIVERED,
        settle("bury", "m", (8, 9)),
        redrive((10, 11), 1),
        consume("m", (12, 13), 1, receipt="other"),
        event("c", "ack", "t", (14, 15), id="m", receipt="other"),
    ],
    "a sixth delivery where more are allowed": [
        event("c", "settings", "t", (0, 1), max_deliveries=6),
        publish("m", (2, 5)),
        *(consume("m", (400 * n, 400 * n + 1), n) for n in range(1, 7)),
        ack("m", (2402, 2403), 6),
    ],
    "at the end of its delay": [
        publish("m", (0, 5), delay_ms=100),
        consume("m", (90, 100)),
        nack("m", (101, 102), delay_ms=50),
        consume("m", (140, 151), 2),
        ack("m", (152, 153), 2),
    ],
    "the next of a key after the first": [
        publish("a", (0, 5), key="k"),
        publish("b", (6, 7), key="k"),
        consume("a", (8, 9), key="k"),
        ack("a", (10, 15)),
        consume("b", (12, 13), key="k"),
        ack("b", (14, 15)),
    ],
    "the next of a key after the first has died": [
        publish("a", (0, 5), key="k"),
        publish("b", (6, 7), key="k"),
        *(consume("a", (400 * n, 400 * n + 1), n, key="k") for n in range(1, 6)),
        consume("b", (2400, 2401), key="k"),
        ack("b", (2402, 2403)),
        redrive((2404, 2405), 1),
        consume("a", (2406, 2407), 1, receipt="other", key="k"),
        event("c", "ack", "t", (2408, 2409), id="a", receipt="other"),
    ],
    "one of a key that was delayed takes its place late": [
        publish("a", (0, 5), key="k", delay_ms=100),
        publish("b", (6, 7), key="k"),
        consume("b", (8, 9), key="k"),
        ack("b", (10, 11)),
        consume("a", (100, 101), key="k"),
        ack("a", (102, 103)),
    ],
    "published at the same time": [
        publish("a", (0, 5)),
        publish("b", (4, 7)),
        consume("b", (8, 9)),
        consume("a", (10, 11)),
        ack("a", (12, 13)),
        ack("b", (14, 15)),
    ],
    "requeued at the head of its priority": [
        publish("a", (0, 5)),
        publish("b", (6, 7)),
        consume("a", (8, 9)),
        nack("a", (10, 11)),
        consume("a", (12, 13), 2),
        consume("b", (14, 15)),
        ack("a", (16, 17), 2),
        ack("b", (18, 19)),
    ],
    "taken by a consumer whose response was lost, and passed": [
        publish("a", (0, 5)),
        publish("b", (6, 7)),
        consume_in_vain((8, 9), "unknown"),
        consume("b", (10, 11)),
        consume("a", (400, 401), 2),
        ack("a", (402, 403), 2),
        ack("b", (12, 13)),
    ],
    "kept for another that waits": [
        publish("m", (0, 5)),
        consume_in_vain((6, 7)),
        consume("m", (1, 9), wait_ms=100),
        consume("n", (1, 9), wait_ms=100),
        publish("n", (0, 8)),
        ack("m", (10, 11)),
        ack("n", (10, 11)),
    ],
    "a repeat that brings nothing more": [
        publish("m", (0, 5)),
        consume_in_vain((6, 7), asked_ms=1),
        consume("m", (8, 9)),
        ack("m", (10, 11)),
    ],
    "done once": [*TAKEN, *finish("m", "e", (8, 20)), *seen("e", "m", (30, 31))],
    "done, though the response was lost": [
        *TAKEN,
        *finish("m", "e", (8, 20), outcome="unknown"),
        *seen("e", "m", (30, 31)),
    ],
    "done by the second": [
        *(*TAKEN, *finish("m", "e1", (8, 20), outcome="unknown"), AGAIN, *finish("m", "e2", (402, 410), 2)),
        *seen("e2", "m", (500, 501)),
    ],
    "never stored": [work(publish("m", (0, 5), "unknown"))],
    "lost with all data": [*TAKEN, *finish("m", "e", (8, 20)), loss((21, 30))],
    "all in order": [SCHEDULE, *done_tick(5000, 10), *done_tick(6000, 1010)],
    "late, and out of order": [SCHEDULE, *done_tick(6000, 2010), *done_tick(5000, 2020)],
    "delivered twice before it was done": [SCHEDULE, consume("s@5000", (10, 11), data=1), *done_tick(5000, 400, 2)],
    "none yet": [SCHEDULE],
    "one that was lost": [SCHEDULE, *done_tick(5000, 10), loss((20, 30)), *done_tick(7000, 2010)],
}


@pytest.mark.parametrize("name", BAD)
def test_a_bad_history_is_flagged_by_its_rule_with_its_events(name: str) -> None:
    rule, history = BAD[name]
    found = violations(history)
    assert rule in {violation.rule for violation in found}
    for violation in found:
        assert any(shown in history for shown in violation.events), "a violation shows what conflicts"


@pytest.mark.parametrize("name", GOOD)
def test_a_valid_queue_history_passes_every_checker(name: str) -> None:
    assert [str(violation) for violation in violations(GOOD[name])] == []


def test_every_checker_flags_some_history() -> None:
    for checker in QUEUES:
        assert any(checker(history) for _, history in BAD.values()), checker.__name__
