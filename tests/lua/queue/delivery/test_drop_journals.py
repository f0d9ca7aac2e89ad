"""queue.drop_journals deletes every page of a journal, but only when its job is done."""

from tests.lua.runner import Runner, delivery_named


def test_all_pages_are_deleted_once_the_job_is_done(run: Runner) -> None:
    def drop(dropped: int = 0) -> set[bytes]:
        """Returns the fields that are left."""
        reply = run.call("queue.drop_journals", "topic", bytes_max=64, items=[{"id": "j"}, {"id": "gone"}])
        assert reply.fields == [2, dropped]
        return set(run.redis.hkeys(run.key("messages", "topic")))

    run.configure(keep_finished_ms=3_600_000)
    run.publish("j")
    delivery = delivery_named(run.consume(1, visibility_ms=3_600_000)[0].receipt)
    without_journal = drop()
    for name in "abc":
        run.call("queue.step", "topic", name=name, result="1" * 400, **delivery)
    journal = drop() - without_journal
    assert len(journal) > 2
    run.call("queue.ack", "topic", items=[delivery])
    assert drop(1).isdisjoint(journal)
    assert run.call("queue.find", "topic", id="j").fields[1] == b"finished"
