"""queue.find_schedules: reads the given schedules."""

from tests.lua.runner import Runner


def test_schedules_that_exist_are_returned_in_the_order_of_the_arguments(run: Runner) -> None:
    run.schedule(3_000, "active")
    run.schedule("", "paused")
    members = [{"member": f"topic\0{name}"} for name in ("paused", "absent", "active")]
    reply = run.call("queue.find_schedules", "", items=members)
    assert reply.fields == [b"topic\0paused", b"", b"T\nS", b"topic\0active", b"3000", b"T\nS"]
