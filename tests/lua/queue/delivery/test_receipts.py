"""queue.ack, queue.nack and queue.extend: only a current delivery can be settled, and each settles it its own way."""

from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import LuaScript
from tests.lua import groups
from tests.lua.queue.delivery.receipt_calls import SETTLES, Settle, each_settle
from tests.lua.runner import GENERATION, Runner

USES: dict[str, Settle] = {
    **SETTLES,
    "bury": lambda run, receipt: run.nack(receipt, reason="bad"),
    "ack and consume": lambda run, receipt: run.ack_consume(receipt).fields[0][0].decode(),
    "group": lambda run, receipt: groups.apply(run, groups.ack(receipt)).code,
}


def refused_untouched(run: Runner, settle: Settle, receipt: str) -> str:
    before = run.snapshot()
    code = settle(run, receipt)
    assert run.snapshot() == before
    return code


@each_settle
def test_a_timed_out_delivery_is_refused(run: Runner, settle: Settle) -> None:
    run.publish("a")
    receipt = run.receipt(1_000)
    run.pass_time(1_001)
    assert refused_untouched(run, settle, receipt) == "receipt_expired"
    run.publish("b")
    run.consume(1)
    assert run.counts() == (1, 0, 1)


@each_settle
def test_a_stale_receipt_is_refused_once_the_message_is_delivered_again(run: Runner, settle: Settle) -> None:
    run.publish("a")
    stale = run.receipt(1_000)
    run.pass_time(1_001)
    current = run.receipt()
    assert refused_untouched(run, settle, stale) == "receipt_superseded"
    assert settle(run, current) == "ok"


@pytest.mark.parametrize("use", USES.values(), ids=USES.keys())
def test_a_receipt_stays_good_across_generations_while_redis_knows_its_delivery(run: Runner, use: Settle) -> None:
    run.publish("a")
    receipt = run.receipt()
    for generation in (1, 2):
        run.install(GENERATION + generation)
    assert use(run, receipt) == "ok"


@each_settle
def test_a_receipt_from_before_a_data_loss_never_matches_a_later_delivery(run: Runner, settle: Settle) -> None:
    """The clock of a new primary may show the very millisecond again, and the first attempt comes again."""
    run.publish("a")
    lost = run.receipt()
    run.lose_everything()
    run.publish("a")
    current = run.receipt()
    _, attempt, lost_ms, _ = lost.split(".")
    delivered = run.redis.hget(run.key("messages", "topic"), "\1a")
    current_ms = current.split(".")[2].encode()
    run.redis.hset(run.key("messages", "topic"), "\1a", delivered.replace(current_ms, lost_ms.encode()))
    assert refused_untouched(run, settle, lost) == "receipt_superseded"
    assert settle(run, f"{run.generation}.{attempt}.{lost_ms}.a") == "ok"


@pytest.mark.parametrize("use", USES.values(), ids=USES.keys())
def test_a_receipt_whose_delivery_record_was_lost_is_refused_as_superseded(run: Runner, use: Settle) -> None:
    run.publish("a")
    receipt = run.receipt()
    assert run.redis.hdel(run.key("messages", "topic"), "\1a")
    assert refused_untouched(run, use, receipt) == "receipt_superseded"


@each_settle
def test_a_receipt_of_an_acknowledged_message_is_refused(run: Runner, settle: Settle) -> None:
    run.publish("a", "b")
    receipt = run.receipt()
    run.ack(receipt)
    assert refused_untouched(run, settle, receipt) == "already_acked"


@each_settle
def test_a_receipt_of_an_unknown_message_is_refused(run: Runner, settle: Settle) -> None:
    assert refused_untouched(run, settle, f"{GENERATION}.1.1700000000000.none") == "already_acked"


@each_settle
def test_a_message_never_delivered_is_refused(run: Runner, settle: Settle) -> None:
    run.publish("a")
    assert refused_untouched(run, settle, f"{GENERATION}.1.1700000000000.a") == "receipt_expired"


@each_settle
def test_a_receipt_of_a_nacked_message_is_refused(run: Runner, settle: Settle) -> None:
    run.publish("a")
    receipt = run.receipt()
    run.nack(receipt)
    assert refused_untouched(run, settle, receipt) == "receipt_expired"


@each_settle
def test_a_receipt_of_an_earlier_message_with_the_same_id_is_refused(run: Runner, settle: Settle) -> None:
    run.publish("a")
    earlier = run.receipt()
    run.ack(earlier)
    run.publish("a")
    later = run.receipt()
    assert refused_untouched(run, settle, earlier) == "receipt_superseded"
    assert settle(run, later) == "ok"


def test_deliveries_of_one_id_within_a_millisecond_have_receipts_of_their_own(server) -> None:
    run = Runner(server)  # on the real clock, which moves between the calls of a pipeline
    calls: list[list[Any]] = []
    evalsha = run.evalsha

    def recorded(script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        calls.append(["EVALSHA", script.sha, len(keys), *keys, *argv])
        return evalsha(script, keys, argv)

    run.evalsha = recorded  # type: ignore[method-assign]
    run.publish("a")
    run.consume()
    run.ack("a")
    pipe = run.redis.pipeline(transaction=False)
    for call in calls * 100:
        pipe.execute_command(*call)
    receipts = [reply[2] for reply in pipe.execute() if isinstance(reply, list) and len(reply) > 2]
    assert len({*receipts}) == len(receipts) == 100
