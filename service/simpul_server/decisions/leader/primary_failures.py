"""Keeps a failure of one Redis primary from stopping the leader's work on the others.

The leader's responses to reports name the partitions of a failed primary, so only requests for those get its error.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.error_registry import NotCommitted
from simpul_server.errors import SimpulError
from simpul_server.store.connection.link import Link


class PrimaryFailures:
    """The primaries that have failed in the current pass, each with its first error."""

    def __init__(self) -> None:
        self.errors: dict[Link, Refused | SimpulError] = {}
        self.previous: frozenset[Link] = frozenset()
        """The primaries that failed in the pass before."""

    def __contains__(self, link: Link) -> bool:
        return link in self.errors

    def begin_pass(self) -> None:
        self.previous, self.errors = frozenset(self.errors), {}

    def record(self, link: Link, error: Refused | SimpulError) -> None:
        self.errors.setdefault(link, error)

    @contextmanager
    def isolate(self, link: Link) -> Iterator[None]:
        """Record an error of the block as a failure of this primary. A loss of leadership still ends the pass."""
        try:
            yield
        except NotCommitted:
            raise
        except (Refused, SimpulError) as error:
            self.record(link, error)

    def raise_first(self) -> None:
        """Raise the first permanent error, or else the first error, if there is any."""
        for error in sorted(self.errors.values(), key=lambda error: not isinstance(error, Refused)):
            raise error

    def describe(self) -> str:
        details = {link: error.error if isinstance(error, Refused) else error for link, error in self.errors.items()}
        return " ".join(f"At {link.address}: {error.detail}" for link, error in details.items())
