"""No value is served that was overwritten for longer than the bound, whatever happens to messages and answers."""

from tests.server.cache.near.simulator import live

LIVES = 20
SHARP = (32, 60, 288)
"""Further lives, each of which found a missing guard that the first ones had missed."""
CALM_HITS = 240
"""In the first eight lives in which nothing goes wrong. A near cache that serves nothing is never wrong."""


def test_simulated_near_cache_serves_the_expected_local_hits() -> None:
    assert sum(live(seed, is_calm=True) for seed in range(8)) > CALM_HITS


def test_no_simulation_serves_a_value_staler_than_the_bound() -> None:
    for seed in (*range(LIVES), *SHARP):
        live(seed)
