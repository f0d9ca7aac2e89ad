"""Finds risks that appear after a node has begun to use its Redis, for the status and Prometheus."""

import math
from collections.abc import Iterator

from prometheus_client.core import Metric

from simpul_server.error_registry import StoreRefused
from simpul_server.runtime.clock import steady_s
from simpul_server.runtime.prometheus_helpers import gauge
from simpul_server.runtime.recent_result import SCRAPE_WAIT_S, RecentResult
from simpul_server.settings.config import Config
from simpul_server.settings.risks import RISKS
from simpul_server.store.connection.dial import DialError
from simpul_server.store.connection.offers import Risk
from simpul_server.store.risks.survey import Survey
from simpul_server.store.topology.primaries import Primaries

CHECKED_EVERY_S = 10.0


class RiskWatch:
    """Checks on demand, so that an idle cluster stays idle."""

    def __init__(self, primaries: Primaries, config: Config) -> None:
        self._primaries = primaries
        self._names = RISKS.keys() - config.accepted_risks
        self._survey = Survey(config, self._names)
        self._found = RecentResult("checking Redis for risks", self._check)
        self._due_at = -math.inf

    @property
    def risks(self) -> list[Risk]:
        """Those that are not accepted, as of the last check."""
        return self._found.value or []

    async def refresh(self, wait_s: float = SCRAPE_WAIT_S) -> None:
        """A slower check shows after a later call. A node without a primary has a fault to report instead."""
        if self._names and self._used_primaries() and steady_s() >= self._due_at:
            self._due_at = steady_s() + CHECKED_EVERY_S
            await self._found.refresh(wait_s)

    def collect(self) -> Iterator[Metric]:
        """A risk has no sample while it could not be checked."""
        found = {risk.accepted_as for risk in self.risks}
        is_checked = self._found.value is not None
        samples = (((name,), name in found) for name in RISKS if is_checked or name not in self._names)
        about = "1 while Redis has this risk, and SIMPUL_ACCEPT_RISKS does not name it."
        yield gauge("simpul_unaccepted_risk", about, ("risk",), samples)

    def _used_primaries(self) -> list[str]:
        return [link.address for link in dict.fromkeys(self._primaries.table) if link.is_up]

    async def _check(self) -> list[Risk]:
        try:
            return await self._survey.risks(self._used_primaries())
        except DialError as error:
            raise StoreRefused(reason=str(error)) from error  # which is logged if it lasts
