"""queue.heartbeat."""

from tests.lua.runner import Reply, Runner


def heartbeat(run: Runner, name: str = "w", listed_ms: int = 10_000) -> Reply:
    return run.call("queue.heartbeat", "topic", member=f"topic\0{name}", about="[]", listed_ms=listed_ms)


def test_a_silent_worker_leaves_the_list(run: Runner) -> None:
    heartbeat(run, "silent")
    heartbeat(run, "alive", 60_000)
    run.pass_time(10_000)
    assert run.call("queue.workers", "").fields[2::4] == [b"topic\0alive"]
    heartbeat(run, "alive", 0)
    assert run.kinds() == set()
