"""queue.key_pauses: reading when the pauses of ordering keys end."""

from tests.lua.runner import Runner, pack

END_MS = 10**14


def test_only_keys_whose_pause_lasts_are_shown(run: Runner) -> None:
    pauses = {"ended": {"for_ms": 1_000}, "timed": {"until_ms": END_MS}, "open": {}}
    changes = [{"key": "limited", "key_rate": 1}, *({"key": key} for key in pauses)]
    run.call("queue.configure_keys", "topic", changes=pack(changes), pauses=pack(pauses))
    run.redis.hset(run.keys_of("topic", "")["flow"], "\3ended", "0,0,1")
    keys = pack(["ended", "limited", "unknown", "timed", "open"])
    assert run.call("queue.key_pauses", "topic", ordering_keys=keys).fields[1:] == [b"timed", END_MS, b"open", 0]
