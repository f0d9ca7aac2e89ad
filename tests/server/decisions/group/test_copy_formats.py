"""Among equal copies, the primary is a server whose full copy the others can load."""

import pytest

from simpul_server.decisions.leader.group.core.choice import next_primary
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
