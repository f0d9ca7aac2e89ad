"""Replies are read by the names in the header, also those of a script of another release."""

from typing import Any

import pytest

from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.lua_header import BundleError, Reply, values_of
from simpul_server.store.scripts.script_reply import Unfit, readers_of


def script(**replies: str) -> LuaScript:
    declared = tuple(Reply(code, values, "") for code, values in replies.items())
    return LuaScript("noun.verb", "", "", (), (), declared, "", "safe", "", "sha")


def read(own: str, *reply: Any, active: str | None = None) -> Any:
    readers = readers_of(script(ok=own), script(ok=own if active is None else active))
    return readers[b"ok"]([b"ok", *reply])


def test_each_kind_of_value_is_read_as_what_it_is() -> None:
    reply = read(
        "left_ms token:digits next:digits owner:text entry:bytes fields:array", 5, b"7", b"", b"a", b"\xff", [1]
    )
    assert (reply.left_ms, reply.token, reply.next, reply.owner, reply.entry) == (5, 7, 0, "a", b"\xff")
    assert reply.fields == [1]


def test_the_last_list_follows_value_by_value_and_others_are_arrays() -> None:
    reply = read("codes:text[] messages[id:text attempt]", [b"ok", b"gone"], b"m1", 1, b"m2", 2)
    assert reply.codes == ["ok", "gone"]
    assert [(message.id, message.attempt) for message in reply.messages] == [("m1", 1), ("m2", 2)]
    assert read("count names:bytes[]", 0).names == []


def test_missing_optional_values_are_zero_or_empty() -> None:
    declared = "token holds? mode?:text"
    assert [(one.holds, one.mode) for one in (read(declared, 1), read(declared, 1, 2), read(declared, 1, 2, b"x"))] == [
        (0, ""),
        (2, ""),
        (2, "x"),
    ]


def test_a_refusal_has_its_code_and_its_own_values() -> None:
    readers = readers_of(*[script(ok="version", version_mismatch="version")] * 2)
    refused = readers[b"version_mismatch"]([b"version_mismatch", 3])
    assert (refused.code, refused.is_ok, refused.version) == ("version_mismatch", False, 3)
    assert readers[b"ok"]([b"ok", 3]).is_ok


def test_a_script_of_another_release_is_read_by_its_own_header() -> None:
    reply = read("version left_ms note?:text", b"new", 9, 4, active="made_by:text left_ms version:digits")
    assert (reply.version, reply.left_ms, reply.note) == (4, 9, "")
    reply = read("items[id:text at_ms]", 5, b"m", 7, active="items[at_ms id:text size]")
    assert [(item.id, item.at_ms) for item in reply.items] == [("m", 5)]


@pytest.mark.parametrize("active", ["version", "version left_ms[]"])
def test_missing_required_value_raises_unfit(active: str) -> None:
    with pytest.raises(Unfit, match=r"^the value left_ms of its reply$"):
        read("version left_ms", 1, active=active)


@pytest.mark.parametrize("wrong", ["a?:number", "a:int", "[a b]", "a? b", "a? b[] c", "code", "is_ok"])
def test_a_header_that_does_not_say_what_a_reply_has_is_refused(wrong: str) -> None:
    with pytest.raises(BundleError):
        values_of(wrong)
