"""A call is mapped to another version of its script by name, completely or not at all."""

from collections.abc import Sequence
from typing import Any

import pytest

from simpul_server.api.names import NOT_REPEATED
from simpul_server.keys import Keys, Place
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.lua_header import Argument
from simpul_server.store.scripts.script_call import ClusterValues, commands_of
from simpul_server.store.scripts.script_reply import Unfit

KEYS = Keys("test")
ABSENT = b""
PLACE = Place(KEYS.partitions[3], b"k")
FENCE, OUTCOME, HOLD = PLACE.partition.fence, PLACE.partition.outcome, PLACE.partition.lock + b"k"


def script(keys: str, args: str) -> LuaScript:
    """As a header declares it; `name+` repeats, `name?` may be left out."""

    def arguments(names: str) -> tuple[Argument, ...]:
        return tuple(
            Argument(name.rstrip("+?"), "", name.endswith("+"), "" if name.endswith("?") else None)
            for name in names.split()
        )

    return LuaScript("noun.put", "", "", arguments(keys), arguments(args), (), "", "safe", "", "sha")


PUT = script("fence outcome hold", "fence value ttl_ms")
BATCH = script("fence outcome hold+", "fence owner id+ delivery+")


def sent(
    own: LuaScript,
    active: LuaScript,
    place: Place = PLACE,
    keys: Sequence[bytes] = (),
    items: Sequence[Any] = (),
    **arguments: Any,
) -> tuple[list[bytes], list[Any]]:
    """Keys and arguments, each without the fence."""
    make = commands_of(own, active).make
    known = (place.partition, place.name_in_keys, NOT_REPEATED, ClusterValues(KEYS, 1), b"1.set")
    name, sha, count, *rest = make(*known, keys, items, **arguments)
    assert (name, sha, rest[0], rest[count]) == ("EVALSHA", "sha", FENCE, b"1.set")
    return rest[1:count], rest[count + 1 :]


def test_keys_and_arguments_go_where_the_script_has_them() -> None:
    active = script("fence hold outcome", "fence ttl_ms value")
    assert sent(PUT, active, value=b"v", ttl_ms=5) == ([HOLD, OUTCOME], [5, b"v"])


def test_an_argument_that_the_caller_does_not_know_is_sent_as_not_given() -> None:
    active = script("fence outcome hold", "fence note value ttl_ms tag")
    assert sent(PUT, active, value=b"v", ttl_ms=5)[1] == [ABSENT, b"v", 5, ABSENT]


@pytest.mark.parametrize("given", [{"value": b"v"}, {"value": b"v", "ttl_ms": 5, "note": 1}])
def test_a_caller_gives_all_arguments_and_no_others(given: dict[str, Any]) -> None:
    with pytest.raises(TypeError):
        sent(PUT, PUT, **given)


@pytest.mark.parametrize("unused", [b"", "", 0, "0", b"0"])
def test_an_argument_that_the_script_lacks_is_left_out_while_it_is_not_used(unused: object) -> None:
    assert sent(PUT, script("fence outcome hold", "fence value"), value=b"v", ttl_ms=unused)[1] == [b"v"]


@pytest.mark.parametrize("used", [b"5", "5", 5, b"00", " "])
def test_argument_that_the_script_lacks_is_refused_when_it_is_used(used: object) -> None:
    with pytest.raises(Unfit, match=r"^the argument ttl_ms$"):
        sent(PUT, script("fence outcome hold", "fence value"), value=b"v", ttl_ms=used)


def test_argument_that_is_dispensable_only_for_other_scripts_is_refused() -> None:
    with pytest.raises(Unfit, match=r"^the argument caller$"):
        sent(script("fence", "fence caller"), script("fence", "fence"), caller=b"c0ffee")


def test_a_key_that_this_release_does_not_know_cannot_be_made_up() -> None:
    with pytest.raises(Unfit, match=r"^the key colours$"):
        commands_of(PUT, script("fence outcome colours hold", "fence value ttl_ms"))


def test_optional_keys_are_sent_but_shared_payloads_only_for_a_subscription() -> None:
    own = script("fence ready urgent? shared?", "fence")
    one = PLACE.partition
    assert sent(own, own) == ([one.ready + b"k", one.urgent + b"k"], [])
    subscription = Place(one, b"k\1s")
    assert sent(own, own, subscription) == ([one.ready + b"k\1s", one.urgent + b"k\1s", one.shared + b"k"], [])


def test_batch_items_keep_their_order_when_a_call_is_translated() -> None:
    items, keys = [b"a", 1, b"b", 2], [b"E1", b"E2"]
    more = script("fence outcome hold+", "fence note owner id+ delivery+")
    assert sent(BATCH, more, PLACE, keys, items, owner=b"w") == ([OUTCOME, *keys], [ABSENT, b"w", *items])
    fewer = script("fence hold+", "fence owner id+ delivery+")
    assert sent(BATCH, fewer, PLACE, keys, items, owner=b"w") == (keys, [b"w", *items])


@pytest.mark.parametrize(
    ("keys", "args", "named"),
    [
        ("fence outcome hold+", "fence owner id+ delivery+ generation+", "argument id, delivery, generation"),
        ("fence outcome hold+", "fence owner delivery+ id+", "argument delivery, id"),
        ("fence outcome hold+", "fence owner id delivery+", "argument delivery"),
        ("fence outcome hold+", "fence owner id delivery", "argument id, delivery"),
        ("fence outcome hold", "fence owner id+ delivery+", "key hold"),
        ("fence outcome ready+", "fence owner id+ delivery+", "key ready"),
    ],
)
def test_different_repeated_arguments_are_refused_by_name(keys: str, args: str, named: str) -> None:
    """Nothing in a call says where an item ends: the script would read one item's values as another's."""
    with pytest.raises(Unfit, match=f"^the repeated {named}$"):
        commands_of(BATCH, script(keys, args))
