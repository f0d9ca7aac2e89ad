"""Lets the calls of a rate limit pass while the cluster is unavailable. `fail-open.ts` has the same rules.

A call that fails with the error of an outage begins one. Further calls then pass without a request, and a probe in the
background ends the outage when a node responds.
"""

from __future__ import annotations

import logging
from contextlib import suppress
from typing import Protocol

import msgspec

from simpul.api_types import RateLimitRequest
from simpul.common.clock import steady_s
from simpul.common.warn_once import warn_once
from simpul.error import NoAnswer, SimpulError
from simpul.errors import StoreNearlyFull, StoreOutOfMemory
from simpul.transport.call import Call, Flow, Reply, call
from simpul.transport.flow_driver import Sleep

TIMEOUT_S = 1.25
"""A node holds a request for up to a second if its tenant is at its quota. That must not look like an outage."""
PROBE_INTERVAL_S = 0.25
_CONFIRMED_S = 3.0
"""For how long one failure lets calls pass. So an outage also ends if its probe is lost, as after a fork."""
_IDLE_S = 600.0
"""The probe ends after this long without a call."""
_PROXY_OUTAGE = (404, 408, 429)
"""The statuses below 500 of a proxy that has no node, or is overloaded."""
_log = logging.getLogger("simpul")


class Client(Protocol):
    @property
    def _fail_open(self) -> FailOpen: ...

    def _run_in_background(self, flow: Flow[None], name: str) -> None: ...


class FailOpen:
    """What one client knows about an outage."""

    def __init__(self) -> None:
        self._passes_until = 0.0
        self._outages = 0
        """Numbers the outages, so that the probe of an earlier one ends."""
        self._last_key = ""
        self._last_call_at = 0.0

    def send(self, client: Client, key: str, request: Call) -> Flow[Reply | None]:
        """Returns None if the call passes without being counted."""
        self._last_key, self._last_call_at = key, steady_s()
        if self._last_call_at < self._passes_until:
            return None
        try:
            return (yield msgspec.structs.replace(request, timeout_s_max=TIMEOUT_S))
        except (StoreNearlyFull, StoreOutOfMemory) as error:  # other keys are still counted
            warn_once(None, "Rate limits with fail_open let the calls pass that Redis has no room for: %s", error)
        except SimpulError as error:
            if not is_outage(error):
                raise
            self._begin_outage(client, error)
        return None

    def end_outage(self) -> None:
        self._passes_until = 0.0
        self._outages += 1

    def _begin_outage(self, client: Client, error: SimpulError) -> None:
        now = steady_s()
        if now < self._passes_until:
            return
        self._passes_until = now + _CONFIRMED_S
        self._outages += 1
        _log.warning("Rate limits with fail_open let all calls pass until a node responds: %s", error)
        with suppress(RuntimeError):  # no thread starts at exit; without a probe, a later call checks
            client._run_in_background(self._probe(self._outages), "simpul-fail-open")

    def _probe(self, outage: int) -> Flow[None]:
        while outage == self._outages and steady_s() - self._last_call_at < _IDLE_S:
            has_responded = yield from _responds(self._last_key)
            if outage != self._outages:
                return
            if has_responded:
                self.end_outage()
                _log.info("Rate limits with fail_open count calls again")
                return
            self._passes_until = steady_s() + _CONFIRMED_S
            yield Sleep(PROBE_INTERVAL_S)


def _responds(key: str) -> Flow[bool]:
    """Reads a count, which needs the same route, scope and Redis as the calls do."""
    request = call(RateLimitRequest(key=key, limit=1, per_ms=1000, cost=0), is_optional=True)
    try:
        yield msgspec.structs.replace(request, timeout_s_max=TIMEOUT_S, is_background=True)
    except SimpulError as error:
        return not is_outage(error)
    return True


def is_outage(error: SimpulError) -> bool:
    """False for a mistake and for a used-up quota, which would lift a limit while the cluster works."""
    if 400 <= error.status < 500:
        is_from_node = "retry" in error.fields or error.code == "quota_exceeded"
        return error.status in _PROXY_OUTAGE and not is_from_node
    return error.status >= 500 or isinstance(error, NoAnswer)
