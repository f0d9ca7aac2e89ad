"""queue.kick: dead letters and delayed messages become ready."""

from tests.lua.runner import Message, Runner


def bury(run: Runner, *ids: str) -> None:
    run.publish(*ids)
    for delivery in run.consume(len(ids)):
        run.hand_back(delivery.receipt, reason="bad")


def test_dead_letters_are_kicked_by_id_or_by_count_oldest_first(run: Runner) -> None:
    for name in "abcd":
        bury(run, name)
        run.pass_time(1)
    assert run.kick("dead", "c", "none") == ("ok", [1, 3])
    assert run.kick("dead", most=2) == ("ok", [2, 1])
    assert run.consume_ids(9) == ["c", "a", "b"]


def test_a_redriven_message_does_not_expire_with_its_old_ttl(run: Runner) -> None:
    run.publish(Message("a", b"[]", ttl_ms=1_000, priority=2, headers=b"{}"))
    run.hand_back(run.receipt(), reason="bad")
    run.pass_time(5_000)
    run.kick("dead")
    (again,) = run.consume()
    assert again.data == b"[]"


def test_a_thousand_are_kicked_at_the_most(run: Runner) -> None:
    for batch in range(2):
        run.publish(*(Message(f"m{batch}-{number}", delay_ms=60_000) for number in range(600)))
    assert run.kick("delayed", most=5_000) == ("ok", [1_000, 200])
