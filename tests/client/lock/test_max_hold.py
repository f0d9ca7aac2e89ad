"""The work under a lock may last for the whole `max_hold`. The client's clock is moved, and the nodes are real."""

import pytest
from simpul import LockLost
from simpul.api_types import LOCK_HOLD_MS_MAX
from simpul.errors import FieldInvalid

from tests.client.either_client import done
from tests.harness.clients.client_clock import LEASE_S
from tests.harness.support import wait_until


@pytest.mark.parametrize("leases", [1, 1.1, 3])
@pytest.mark.parametrize("limit", [None, 2])
def test_block_has_a_fifth_of_ttl_after_max_hold_to_stop(sp, nodes, name, leases, limit):
    lock, options = name(), {"ttl": LEASE_S, "max_hold": leases * LEASE_S}
    with sp.semaphore(lock, limit=limit, **options) if limit else sp.lock(lock, **options):
        (holder,) = nodes[0].get(f"/lock/{lock}").json["holders"]
    assert holder["hold_left_ms"] / 1000 / LEASE_S == pytest.approx(leases + 0.2, abs=0.05)


def test_lock_ends_at_max_hold_and_names_it_as_the_reason(sp, name, client_clock, monkeypatch):
    reason = f"has reached its max_hold of {LEASE_S} s"
    has_lasted = False
    with pytest.raises(LockLost, match=reason), sp.lock(name(), ttl=LEASE_S, max_hold=LEASE_S) as held:
        # The clock of Redis does not move, so a renewal is capped here.
        limit_at, extend = held._ends_at + LEASE_S / 5, held._extend_lease
        monkeypatch.setattr(held, "_extend_lease", lambda at, ms: extend(at, min(ms, (limit_at - at) * 1000)))
        client_clock.advance(LEASE_S / 3)
        wait_until(lambda: held._ends_at > limit_at - 1, "a renewal")
        client_clock.advance(LEASE_S * 0.6)
        held.check()
        has_lasted = True
        client_clock.advance(LEASE_S / 10)
        held.check()
    assert has_lasted


async def test_acquire_with_max_hold_equal_to_ttl_is_one_lease(client, nodes, name, client_clock):
    """Programs limit a rate with such permits, which they never release."""
    held = await done(client.semaphore(lock := name(), limit=5, ttl=LEASE_S, max_hold=LEASE_S).acquire())
    assert nodes[0].get(f"/lock/{lock}").json["holders"][0]["hold_left_ms"] <= LEASE_S * 1000
    client_clock.advance(LEASE_S * 0.9)
    with pytest.raises(LockLost, match="max_hold"):
        held.check()


def test_limits_of_max_hold_apply_to_the_given_value(sp, name):
    with sp.lock(name(), max_hold=LOCK_HOLD_MS_MAX / 1000):
        pass
    for max_hold in (29, LOCK_HOLD_MS_MAX / 1000 + 1):
        with pytest.raises(FieldInvalid, match="max_hold"), sp.lock(name(), ttl=30, max_hold=max_hold):
            pass
