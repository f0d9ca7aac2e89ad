"""queue.key_limits: listing the ordering keys that have limits. Their effects: test_configure_keys.py."""

from tests.lua.runner import Message, Runner


def test_pages_have_every_key_with_limits_and_no_other_field_of_flow(run: Runner) -> None:
    keys = {f"k{number}" for number in range(1_500)}
    for part in (sorted(keys)[:1_000], sorted(keys)[1_000:]):
        run.configure_keys(*({"key": key, "key_rate": 1} for key in part))
    run.configure(key_rate=1)
    run.publish(Message("a", key="has-only-a-log"))
    run.consume()
    listed, cursor, pages = set(), 0, 0
    while cursor or not pages:
        next_cursor, *rows = run.call("queue.key_limits", "topic", cursor=cursor).fields
        listed |= {key.decode() for key in rows[::3]}
        cursor, pages = int(next_cursor), pages + 1
    assert (listed, pages) == (keys, 2)
