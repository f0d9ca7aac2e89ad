"""Ways to break one rule of a replication group each. The enumeration must notice every one of them."""

from collections.abc import Callable
from typing import NamedTuple

import msgspec
import pytest

from simpul_server.decisions.leader.group.core import best_copy, choice, disks, eligibility, roles, triggers
from simpul_server.decisions.replicated import rules
from simpul_server.decisions.replicated.commands import ChoosePrimary, KeepInSync
from tests.server.decisions.group import model
from tests.server.decisions.group.server import Server

Break = Callable[[pytest.MonkeyPatch], None]


class BrokenRule(NamedTuple):
    apply: Break
    start: str
    faults: int
    kinds: str
    """The faults to try. Leaving out the others keeps the test short."""


def _replacing(name: str, replacement, *modules) -> Break:
    def apply(patch: pytest.MonkeyPatch) -> None:
        for module in modules:
            patch.setattr(module, name, replacement)

    return apply


def _eligible_without(*checks: str) -> Break:
    def is_eligible(view, state):
        results = {
            "run id": view.run_id in eligibility.eligible_run_ids(state),
            "replication id": all(in_sync.replication_id in view.replication_ids for in_sync in state.in_sync),
            "mark": eligibility.has_own_data(view, state),
        }
        return all(result for name, result in results.items() if name not in checks)

    return _replacing("is_eligible", is_eligible, best_copy, choice, roles)


def _starting_as_primary(patch: pytest.MonkeyPatch) -> None:
    restarted = Server.restarted
    patch.setattr(Server, "restarted", lambda server, data: restarted(server, data)._replace(follows=""))


def _ignoring_expected(kind: type) -> Break:
    """The log applies a command although the choice or the set has changed since it was proposed."""
    rule = rules.RULES[kind]

    def applied(state, command, place):
        current = msgspec.structs.replace(command, generation=state.generation, expected=state.in_sync_index)
        return rule(state, current, place)

    return lambda patch: patch.setitem(rules.RULES, kind, applied)


def _without_freeze(patch: pytest.MonkeyPatch) -> None:
    keep = rules.RULES[KeepInSync]

    def applied(state, command, place):
        group, state.group = state.group, None
        outcome = keep(state, command, place)
        state.group = group
        return outcome

    patch.setitem(rules.RULES, KeepInSync, applied)
    _with_set_first(patch)


def _with_set_first(patch: pytest.MonkeyPatch) -> None:
    """The leader keeps up the old primary's set before it takes the next step of the failover."""
    fail_over = model.World._fail_over
    patch.setattr(model.World, "_fail_over", lambda world: world._keep_in_sync() or fail_over(world))


def _without_closing(world: model.World):
    return world._choose() or world._change_role()


def _best_by_offset(observed, _state):
    if len(observed.views) < len(observed.addresses):
        raise choice.NoChoice
    return max(observed.views, key=lambda view: view.offset)


def _best_that_responds(observed, _state):
    if not observed.views:
        raise choice.NoChoice
    return max(observed.views, key=lambda view: view.progress)


def _best_of_all(observed, state):
    if len(observed.views) < len(observed.addresses):
        raise choice.NoChoice
    return _best_that_responds(observed, state)


def _choosing_any_first_primary(patch: pytest.MonkeyPatch) -> None:
    """The check for a better eligible server is left out too, because it would correct that choice."""
    patch.setattr(choice, "first_primary", lambda observed, _, **__: observed.views[0])
    patch.setattr(roles, "_may_be_overtaken", lambda *_: False)


def _are_all_empty_in_first_generation(observed, state):
    return not (disks.saved_generation(state) or any(view.has_keys for view in observed.views))


BROKEN_RULES = {
    "a server restarts as a primary": BrokenRule(
        _starting_as_primary, "in sync", 1, "b restarts at once, disk snapshot"
    ),
    "the run id is not checked": BrokenRule(_eligible_without("run id"), "in sync", 2, "c lags|b crashes|failover c"),
    "the replication id is not checked": BrokenRule(
        _eligible_without("replication id"), "in sync", 2, "stale server|b crashes"
    ),
    "the mark is not checked": BrokenRule(_eligible_without("mark"), "in sync", 2, "full copy|b crashes"),
    "the chosen server is not checked again": BrokenRule(
        _replacing("has_changed_since_choice", lambda *_: False, roles, triggers), "in sync", 2, "full copy|failover"
    ),
    "the set is not frozen": BrokenRule(_without_freeze, "in sync", 2, "c lags|failover c"),
    "an outdated choice is applied": BrokenRule(
        _ignoring_expected(ChoosePrimary), "in sync", 3, "c lags|failover c|proposal is delayed"
    ),
    "older role connections stay open": BrokenRule(
        _replacing("with_older_connection_closed", _without_closing, model.World),
        "in sync",
        3,
        "failover c|its command is delayed|c is hidden",
    ),
    "the best copy is taken before all eligible servers respond": BrokenRule(
        _replacing("best_copy", _best_that_responds, choice), "minimum 0", 2, "c lags|power"
    ),
    "a lost volume is not waited for": BrokenRule(
        _replacing("best_copy", _best_of_all, choice), "two servers", 2, "a lags|b restarts at once, disk empty"
    ),
    "the best copy is taken by its offset": BrokenRule(
        _replacing("best_copy", _best_by_offset, choice), "two servers", 2, "a lags|b restarts at once, disk current"
    ),
    "a later generation in the data is ignored": BrokenRule(
        _replacing("is_log_outdated", lambda *_: False, best_copy, choice, roles, triggers),
        "in sync",
        3,
        "b is hidden|b lags|old log",
    ),
    "the set of an old log is trusted": BrokenRule(
        _replacing("_confirmed_by_data", lambda eligible, *_: eligible, choice),
        "two servers",
        3,
        "a lags|old log|b restarts at once, disk current",
    ),
    "a server counts before its rewrite has ended": BrokenRule(
        _replacing("has_data_on_disk", lambda *_: True, disks), "in sync", 1, "c restarts at once, disk current"
    ),
    "a restarted member gets its copy while it is counted": BrokenRule(
        _replacing("_is_still_counted", lambda *_: False, roles), "in sync", 1, "c restarts at once, disk current"
    ),
    "after the grace period, any server will do": BrokenRule(
        _replacing("_is_holder_back", lambda *_: True, best_copy), "minimum 0", 3, "c lags|power fails|grace"
    ),
    "any server may be overwritten": BrokenRule(_replacing("why_kept", lambda *_: "", roles), "a wrong address", 0, ""),
    "a server with missed writes is overwritten": BrokenRule(
        _replacing("_has_missed_writes", lambda *_: False, roles),
        "two servers",
        2,
        "a crashes|b restarts at once, disk snapshot",
    ),
    "empty servers are taken for new ones": BrokenRule(
        _replacing("_has_never_had_data", _are_all_empty_in_first_generation, choice), "empty servers", 1, "volumes"
    ),
    "the first start ignores the data": BrokenRule(
        _choosing_any_first_primary,
        "entering a group of two",
        1,
        "a restarts at once, disk old",
    ),
}
