"""queue.renew_session: the session that keeps a node's waiting consumers queued."""

from tests.lua.runner import SESSION, SESSION_MS, Runner, published_on


def renew(run: Runner) -> int:
    return int(run.call("queue.renew_session", "", session=SESSION, session_ms=SESSION_MS).fields[0])


def test_a_session_lives_as_long_as_it_is_renewed(run: Runner) -> None:
    run.park(1)
    for _ in range(3):
        run.pass_time(SESSION_MS - 1_000)
        assert renew(run) == 0
    with published_on(run, f"simpul:test:wake:{SESSION}") as messages:
        run.publish("a")
    assert len(messages) == 1


def test_renewing_an_expired_session_reports_a_new_one(run: Runner) -> None:
    assert renew(run) == 1
    assert renew(run) == 0
    run.pass_time(SESSION_MS)
    assert renew(run) == 1


def test_renewal_removes_the_sessions_that_have_ended(run: Runner) -> None:
    run.redis.zadd(run.key("sessions"), {"dead": 1})
    for session in ("aa", "bb"):
        run.call("queue.renew_session", "", session=session, session_ms=60_000)
    assert run.redis.zrange(run.key("sessions"), 0, -1) == [b"aa", b"bb"]
