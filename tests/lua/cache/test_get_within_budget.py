"""cache.get_within_budget: it leaves values out when its budget of bytes is spent."""

from simpul_server.limits import SCRIPT_READ_BYTES_MAX
from tests.lua.runner import Runner


def test_values_beyond_the_budget_come_with_the_next_call(run: Runner) -> None:
    keys = "abcde"
    versions = [run.put(key, b"1" * (SCRIPT_READ_BYTES_MAX // 4)).fields[0] for key in keys]

    def last_bytes(known: list) -> list[bytes]:
        items = [{"known": version} for version in known]
        reply = run.call("cache.get_within_budget", keys[0], more_keys=keys[1:], items=items)
        return [entry[-1:] for entry in reply.fields[1::2]]

    assert last_bytes([""] * 5) == [b"1", b"1", b"1", b"1", b"?"]
    assert last_bytes([*versions[:4], ""]) == [b"=", b"=", b"=", b"=", b"1"]
