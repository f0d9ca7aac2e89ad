"""The ids that a simulated Redis reports in INFO. Nodes use them to notice that the data may have been replaced."""

from __future__ import annotations

from hashlib import sha1
from typing import NamedTuple

_NONE = "0" * 40


class Identity(NamedTuple):
    run_id: str = "a" * 40
    replication_id: str = "b" * 40
    earlier_replication_id: str = _NONE
    """The replication id of the primary that this server followed before."""

    def restarted(self) -> Identity:
        return Identity(_next(self.run_id), _next(self.replication_id))

    def promoted(self, *, in_place: bool = False) -> Identity:
        """Return the identity of a promoted replica. With `in_place`, the same process was a replica for a while."""
        run_id = self.run_id if in_place else _next(self.run_id)
        return Identity(run_id, _next(self.replication_id), self.replication_id)

    def on_another_host(self) -> Identity:
        """Return ids that the original server never gets, however often it restarts or fails over."""
        return self._replace(run_id=_next(f"{self.run_id}+"), replication_id=_next(f"{self.replication_id}+"))


def _next(id: str) -> str:
    return sha1(id.encode(), usedforsecurity=False).hexdigest()
