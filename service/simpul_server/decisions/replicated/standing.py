"""The standing of a replica in an in-sync set: what the log knows of its data. `Replica.standing` derives it."""

from enum import Enum, auto


class Standing(Enum):
    """Writes wait for a member of every standing. Renewals of leases do not wait for an excused one."""

    UNVERIFIED = auto()
    """The leader cannot vouch for the process at its address."""
    JOINING = auto()
    """Its process is known, but may lack writes that were acknowledged before it joined."""
    COMPLETE = auto()
    """Its process has every acknowledged write."""
    COMPLETE_CLOCK_AHEAD = auto()
    """It is complete, but would end leases early. Only a replication group records this."""
    EXCUSED = auto()
    """It is silent and must stay in the set, and it was not complete."""
    EXCUSED_WAS_COMPLETE = auto()
    """It is silent and must stay in the set. It has every acknowledged write except renewals."""

    @property
    def is_complete(self) -> bool:
        return self in (Standing.COMPLETE, Standing.COMPLETE_CLOCK_AHEAD)

    @property
    def is_excused(self) -> bool:
        return self in (Standing.EXCUSED, Standing.EXCUSED_WAS_COMPLETE)
