"""Tracks which connections to Redis primaries the leader has verified, and which have failed in the current pass.

A failure of one primary does not stop the work on the others. The leader's responses to reports name the partitions of
a failed primary, so only requests for those get its error.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.node.reports import Refusal
from simpul_server.decisions.replicated.commands import refused
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import NotCommitted
from simpul_server.errors import SimpulError
from simpul_server.keys import Partition
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.connection.link import Link
from simpul_server.store.topology.primaries import Primaries

Connected = Mapping[Link, Incarnation]
"""Primaries with the identities that they had when a pass began."""


class PrimaryChecks:
    def __init__(self, machine: DecisionMachine, primaries: Primaries) -> None:
        self._machine = machine
        self._primaries = primaries
        self._verified: dict[Link, tuple[object, ...]] = {}
        """The stamp with which each primary was last verified."""
        self._is_check_requested = False
        self.errors: dict[Link, Refused | SimpulError] = {}
        """The primaries that have failed in the current pass, each with its first error."""
        self.failed_in_last_pass: frozenset[Link] = frozenset()

    def connected(self) -> Connected:
        return {link: link.incarnation for link in self._primaries.links if link.incarnation is not None}

    def are_all_connected(self) -> bool:
        return all(link.incarnation is not None for link in self._primaries.links)

    def take_over(self) -> None:
        self._verified.clear()

    def begin_pass(self) -> None:
        self.failed_in_last_pass, self.errors = frozenset(self.errors), {}

    # Verification

    def request_check(self) -> None:
        self._is_check_requested = True

    def is_check_due(self, connected: Connected) -> bool:
        has_changed = not all(self._is_verified(link, incarnation) for link, incarnation in connected.items())
        return has_changed or self._is_check_requested or bool(self.failed_in_last_pass)

    def begin_check(self) -> None:
        self._is_check_requested = False
        self._verified.clear()

    def on_verified(self, link: Link, incarnation: Incarnation) -> None:
        self._verified[link] = self._stamp(link, incarnation)

    def is_fenced(self, partition: Partition) -> bool:
        """Whether the partition was found or made to belong to the current generation, on the present connection."""
        link = self._primaries.table[partition.number]
        return link.incarnation is not None and link not in self.errors and self._is_verified(link, link.incarnation)

    def _is_verified(self, link: Link, incarnation: Incarnation) -> bool:
        return self._verified.get(link) == self._stamp(link, incarnation)

    def _stamp(self, link: Link, incarnation: Incarnation) -> tuple[object, ...]:
        """A value that changes whenever the primary must be checked again."""
        state, partitions = self._machine.state, self._primaries.partitions_of(link)
        return str(incarnation), link.connection_number, state.generation, state.script_set, len(partitions)

    # Failures

    @contextmanager
    def isolate(self, link: Link) -> Iterator[None]:
        """Record an error of the block as a failure of this primary. A loss of leadership still ends the pass."""
        try:
            yield
        except NotCommitted:
            raise
        except (Refused, SimpulError) as error:
            self.errors.setdefault(link, error)

    def working(self, connected: Connected) -> Connected:
        """Those of the primaries that have not failed in the current pass."""
        return {link: incarnation for link, incarnation in connected.items() if link not in self.errors}

    def has_working_primary(self) -> bool:
        return bool(self.working(self.connected()))

    def raise_first(self) -> None:
        """Raise the first permanent error, or else the first error, if there is any."""
        for error in sorted(self.errors.values(), key=lambda error: not isinstance(error, Refused)):
            raise error

    def describe_errors(self) -> str:
        details = {link: error.error if isinstance(error, Refused) else error for link, error in self.errors.items()}
        return " ".join(f"At {link.address}: {error.detail}" for link, error in details.items())

    def refusals(self) -> tuple[Refusal, ...]:
        """The permanent errors, each with the partitions that it affects."""
        return tuple(
            Refusal(refused(error.error), tuple(partition.number for partition in self._primaries.partitions_of(link)))
            for link, error in self.errors.items()
            if isinstance(error, Refused)
        )
