"""The ways in which a Redis can lose acknowledged writes. SIMPUL_ACCEPT_RISKS lists those that an operator accepts."""

RISKS = {
    "crash": "a crash can lose acknowledged jobs and cache writes",
    "eviction": "a full Redis deletes keys that Simpul needs",
    "failover": "a failover can lose acknowledged jobs and cache writes",
    "flush": "a FLUSHDB by another program, as in Django's cache.clear(), deletes all jobs",
}
"""Each name, with its effect."""
ALL_RISKS = ",".join(RISKS)
"""The value of SIMPUL_ACCEPT_RISKS that accepts every Redis, for development and tests."""


def names_in(text: str) -> frozenset[str]:
    """The names in a value of SIMPUL_ACCEPT_RISKS, which need not be valid."""
    return frozenset(text.lower().replace(",", " ").split())
