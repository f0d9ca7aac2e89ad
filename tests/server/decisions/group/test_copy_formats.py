"""Among equal copies, the primary is a server whose full copy the others can load."""

import pytest

from simpul_server.decisions.leader.group.core.choice import command_for, next_primary
from tests.server.decisions.group.faults import STARTS, faults


def after_restart_of_all(world):
    for address in "abc":
        world = dict(faults(world))[f"{address} restarts at once, disk current"]()
    return world


WORLDS = {
    "best copy": lambda: after_restart_of_all(STARTS["in sync"]()),
    "eligible server": STARTS["in sync"],
    "first primary": STARTS["empty servers"],
}


@pytest.mark.parametrize("world", WORLDS)
@pytest.mark.parametrize(
    ("versions", "expected"),
    [
        (("redis 8.8.0", "redis 8.8.0", "redis 7.0.15"), "redis 7.0.15"),
        (("redis 7.4.1", "redis 7.4.1", "valkey 8.1.0"), "valkey 8.1.0"),
        (("valkey 9.0.0", "valkey 8.0.1", "redis 8.0.0"), "valkey 8.0.1"),
        (("valkey 8.0.1", "valkey 8.0.1", "redis 7.0.15"), "redis 7.0.15"),
        (("redis 7.4.1", "valkey 9.0.0", "valkey 9.0.0"), "valkey 9.0.0"),
        (("redis 8.10.0", "redis 8.10.0", "redis 8.2.0"), "redis 8.2.0"),
    ],
)
def test_primary_among_equal_copies_has_the_format_that_most_can_load(world, versions, expected):
    world = WORLDS[world]()
    views = (view._replace(version=version) for view, version in zip(world.observed.views, versions, strict=True))
    assert next_primary(world.observed._replace(views=tuple(views)), world.log.state).version == expected


@pytest.mark.parametrize(
    ("other_versions", "expected"),
    [(("redis 8.8.0", "redis 8.8.0"), "c"), (("redis 8.8.0", "valkey 9.0.0"), "a")],
    ids=["the others can serve together", "no other would get a replica"],
)
def test_server_that_was_lost_in_its_promotion_is_chosen_again_only_if_no_other_could_serve(other_versions, expected):
    world = after_restart_of_all(STARTS["in sync"]())
    world = world.proposing(command_for(world.observed.views[0], world.observed, world.log.state)).step()
    assert world.log.state.is_promoting
    world = after_restart_of_all(world)
    versions = ("redis 7.0.15", *other_versions)
    views = (view._replace(version=version) for view, version in zip(world.observed.views, versions, strict=True))
    assert next_primary(world.observed._replace(views=tuple(views)), world.log.state).address == expected
