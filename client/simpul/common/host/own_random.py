"""Random numbers for jitter. The program may seed or patch the functions of the module `random`."""

from random import SystemRandom

random = SystemRandom()
"""It has no state, so the processes of a fork get different numbers."""
