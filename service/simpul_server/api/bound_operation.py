"""An operation on one node: its function, its permission checks and its metrics. `invoke` uses them."""

import logging
from collections import defaultdict
from contextvars import copy_context
from functools import partial
from time import perf_counter
from typing import Any, NamedTuple

from msgspec import UNSET

from simpul_server.api.audit_log import AuditLog
from simpul_server.api.memory_classes import REFUSED_FROM, STORES_NOTHING
from simpul_server.api.operation import CombinedForm, Declared, Operation, Perform, Services
from simpul_server.api.quotas.refusal_pace import RefusalPace
from simpul_server.api.quotas.tenant_use import Quotas
from simpul_server.api.quotas.upkeep import pace_of
from simpul_server.api.read import EventStream, Read
from simpul_server.api.remote_caller import ACCESS_REFUSALS, RemoteCaller
from simpul_server.api.scope import Need, check_of
from simpul_server.api.traffic import Traffic
from simpul_server.error_registry import InternalError
from simpul_server.errors import SimpulError
from simpul_server.runtime import system_calls
from simpul_server.runtime.histogram import LatencyHistogram

log = logging.getLogger("simpul.http")

AUDITED = ("lock:force", "queue:manage", "cluster:operate")
"""Requests that need one of these permissions are recorded in the audit log."""


class Guards(NamedTuple):
    """What all operations and reads of a node share."""

    quotas: Quotas
    refusals: RefusalPace
    """Limits the rate of refusals for requests that lack a valid API key or a scope."""
    audit_log: AuditLog
    traffic: Traffic


class BoundOperation:
    """An operation (POST) or a read (GET), bound to the services of one node."""

    def __init__(self, declared: Operation | Read, services: Services) -> None:
        self.path, needs = declared.path, declared.needs
        self.guards: Guards = services[Guards]
        self.traffic = self.guards.traffic
        self.memory = declared.memory if isinstance(declared, Operation) else STORES_NOTHING
        special_case = self.memory.special_case
        self.memory_depends_on_fields = special_case is not None and special_case.applies is not None
        """Whether some requests have another memory class, as a put with `evictable` has."""
        is_upkeep = isinstance(declared, Operation) and declared.upkeep_lane is not None
        self.pace_of = partial(pace_of, self.path, is_always_upkeep=is_upkeep)
        self.context = copy_context()
        """Each request runs in a copy of this context. That is cheaper than setting its variables each time."""
        self.context.run(REFUSED_FROM.set, self.memory.refused_from)
        self.needs_key = bool(needs)
        self.is_audited = any(isinstance(need, Need) and need.verb in AUDITED for need in needs)
        self.audited_fields = declared.audited_fields if isinstance(declared, Operation) else ()
        self.is_for_clients = self.needs_key and not self.is_audited and Need("cluster:read") not in needs
        """Whether applications call this endpoint, as opposed to operators and their tools."""
        forms: list[Declared] = [declared]
        if isinstance(declared, Operation) and declared.variant:
            forms.append(declared.variant)
        self.perform_by_type = {form.request: form.bind(services) for form in forms}
        """For each request type, the function that performs it, such as `acquire`."""
        self.check_scopes_by_type = {form.request: check_of(form.needs) for form in forms}
        if isinstance(declared, Operation) and (combined := declared.combined_form):
            self.perform_by_type[combined.request] = partial(self._perform_combined, combined, combined.bind(services))
            self.check_scopes_by_type[combined.request] = check_of(combined.needs)
        self.takes_request_id = "request_id" in declared.request.__struct_fields__
        # The request metrics leave out monitoring reads, and event streams, which have no latency to measure.
        is_counted = isinstance(declared, Operation) or (self.is_for_clients and declared.reply is not EventStream)
        self.in_flight_increment = int(is_counted)
        """What a request adds to the metric of requests in flight: 1, or 0 if it is not counted."""
        self.responses = self.traffic.responses[self.path] if is_counted else defaultdict[int, int](int)
        self.latency = self.traffic.latency[self.path] if is_counted else LatencyHistogram()

    def sets_audited_field(self, request: Any) -> bool:
        return any(getattr(request, name) is not UNSET for name in self.audited_fields)

    async def perform_audited(self, perform: Perform, request: Any, caller: Any) -> Any:
        """Perform a request, and record it in the audit log unless it certainly changed nothing."""
        performed = self.guards.audit_log.performed
        record = partial(performed, caller.access.key_id, caller.address, self.path, is_routine=not self.is_audited)
        try:
            reply = await perform(request, caller)
        except BaseException as failure:
            if not (isinstance(failure, SimpulError) and failure.changed_nothing):
                record(request, is_certain=False)
            raise
        record(request, is_certain=True)
        return reply

    async def _perform_combined(self, form: CombinedForm, perform: Perform, request: Any, caller: Any) -> Any:
        """Perform a request that combines several calls, and count each call for the quota and the metrics.

        `invoke` counts the first call, and this method counts the others. A refusal appears only once in the metrics,
        because the client then sends each call separately.
        """
        others = len(getattr(request, form.field)) - 1
        if (use := caller.tenant_use) is not None and use.requests_per_s:
            for _ in range(others):
                if use.requests_per_s and (admission := use.admit(caller, "quota")):
                    await admission
            caller.authenticate(self.path, needs_key=self.needs_key)  # the API key may have been revoked meanwhile
        started_s = perf_counter()
        self.traffic.in_flight += others
        try:
            reply = await perform(request, caller)
        except SimpulError as error:
            if not error.changed_nothing:
                self._count(error.status, started_s, others)
            raise
        finally:
            self.traffic.in_flight -= others
        self._count(200, started_s, others)
        return reply

    def _count(self, status: int, started_s: float, responses: int) -> None:
        self.responses[status] += responses
        self.latency.observe_several(perf_counter() - started_s, responses)

    def record_error(self, error: Exception, caller: RemoteCaller) -> SimpulError:
        """Count an error in the metrics, audit it if access was denied, and return it as a SimpulError."""
        refusal = error if isinstance(error, SimpulError) else internal_error(error, self.path)
        self.responses[refusal.status] += 1
        self.traffic.limits_met.count_error(refusal)
        if self.needs_key and isinstance(refusal, ACCESS_REFUSALS):
            about = {"code": refusal.code, **refusal.fields}
            key_id = str(about.pop("key_id", caller.access.key_id))
            self.guards.audit_log.refused(key_id, caller.address, self.path, about)
        return refusal


def internal_error(error: Exception, where: str) -> InternalError:
    """Log an unexpected exception, and return an error that has only a reference to that log entry."""
    reference = system_calls.token(6)
    log.error("internal error %s in %s", reference, where, exc_info=error)
    return InternalError(reference=reference)
