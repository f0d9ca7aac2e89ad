"""Script sets, as the log folds them."""

from dataclasses import replace
from hashlib import sha1

import pytest

from simpul_server.decisions.replicated.commands import ActivateScripts, Place, StageScripts
from simpul_server.decisions.replicated.rules import script_sets
from simpul_server.decisions.replicated.rules.script_sets import SETS_KEPT
from simpul_server.decisions.replicated.state import State, StoredSet
from simpul_server.store.lua_build.bundle import LuaScript, pack, shipped, unpack


def stage(state: State, number: int) -> str:
    """A set that differs from the others by a comment; its version."""
    script: LuaScript = shipped().scripts["cache.get"]
    source = f"{script.source}-- {number}\n"
    changed = replace(script, source=source, sha=sha1(source.encode()).hexdigest())  # noqa: S324 - Redis names scripts so
    packed = pack(replace(shipped(), scripts={**shipped().scripts, "cache.get": changed}))
    version = unpack(packed).version
    assert script_sets.stage(state, StageScripts(version, packed), Place(number, 0)).code == "ok"
    return version


def activate(state: State, version: str) -> str:
    return script_sets.activate(state, ActivateScripts(version, state.script_set), Place(1, 0)).code


@pytest.mark.slow
def test_old_sets_are_pruned_but_neither_the_active_one_nor_what_rollback_needs() -> None:
    state = State()
    former, active = stage(state, 0), stage(state, 1)
    assert activate(state, former) == activate(state, active) == "ok"
    many = [stage(state, number) for number in range(2, SETS_KEPT + 4)]
    assert list(state.script_sets) == [former, active, *many[-(SETS_KEPT - 2) :]]
    assert activate(state, many[0]) == "script_set_unknown"


def test_a_set_keeps_the_version_that_its_proposer_computed() -> None:
    state = State()
    assert script_sets.stage(state, StageScripts("other", b"no set"), Place(1, 0)).code == "script_set_invalid"
    assert script_sets.stage(state, StageScripts("0" * 12, pack(shipped())), Place(1, 0)).code == "ok"
    assert list(state.script_sets) == ["0" * 12]


def test_a_set_is_activated_once_known_and_only_if_it_reads_the_data(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(script_sets, "ACTIVATIONS_KEPT", 2)
    old, both, new = StoredSet(b"", 1, (1,), 0), StoredSet(b"", 2, (1, 2), 0), StoredSet(b"", 2, (2,), 0)
    state = State(script_sets={"old": old, "both": both, "new": new})
    for version, code in (("old", "ok"), ("new", "script_set_strands_data"), ("both", "ok"), ("new", "ok")):
        assert activate(state, version) == code
    assert activate(state, "old") == "script_set_strands_data"
    assert state.activations == ["both", "new"]
    assert script_sets.activate(state, ActivateScripts("both", "old"), Place(1, 0)).code == "script_set_moved"


def test_a_set_that_is_staged_again_stays_as_it_was() -> None:
    state = State()
    stored = state.script_sets[stage(state, 0)]
    assert state.script_sets[stage(state, 0)] is stored
