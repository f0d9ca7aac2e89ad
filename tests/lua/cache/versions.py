"""The versions that the cache scripts assign in the generation of the tests."""

from tests.lua.runner import COUNTER_BITS, GENERATION

FLOOR = GENERATION << COUNTER_BITS


def counter(number: int) -> bytes:
    return b"%d" % (FLOOR + number)
