"""The single entry point of every operation and read: quotas, scopes, request ids, memory, audit log and metrics.

It is independent of the transport, which supplies a `Request` and a `RemoteCaller`, and encodes the reply.
"""

import logging
from collections import defaultdict
from contextvars import copy_context
from functools import partial
from time import perf_counter
from typing import Any, NamedTuple

from simpul_server.api.audit_log import AuditLog
from simpul_server.api.caller import Caller
from simpul_server.api.memory_classes import REFUSED_FROM, STORES_NOTHING, Level
from simpul_server.api.names import request_id_of
from simpul_server.api.operation import CombinedForm, Declared, Operation, Perform, Services
from simpul_server.api.quotas.refusal_pace import RefusalPace
from simpul_server.api.quotas.tenant_use import Quotas
from simpul_server.api.quotas.upkeep import pace_of
from simpul_server.api.read import EventStream, Read
from simpul_server.api.remote_caller import ACCESS_REFUSALS, CallerGone, RemoteCaller
from simpul_server.api.request import Request
from simpul_server.api.scope import ANYBODY, Need, check_of
from simpul_server.api.traffic import Traffic
from simpul_server.error_registry import InternalError, RequestIdReused
from simpul_server.errors import SimpulError
from simpul_server.runtime import system_calls
from simpul_server.runtime.histogram import LatencyHistogram

log = logging.getLogger("simpul.http")

AUDITED = ("lock:force", "queue:manage", "cluster:operate")
"""Requests that need one of these permissions are recorded in the audit log."""
PROBES = ("/health", "/livez", "/readyz")
"""Reads that no quota delays: orchestrators kill a node if these fail."""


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
        is_upkeep = isinstance(declared, Operation) and declared.upkeep_lane is not None
        self.pace_of = partial(pace_of, self.path, is_always_upkeep=is_upkeep)
        self.context = copy_context()
        """Each request runs in a copy of this context. That is cheaper than setting its variables each time."""
        self.context.run(REFUSED_FROM.set, self.memory.refused_from)
        self.needs_key = bool(needs)
        self.is_audited = any(isinstance(need, Need) and need.verb in AUDITED for need in needs)
        self.is_for_clients = self.needs_key and not self.is_audited and Need("cluster:read") not in needs
        """Whether applications call this endpoint, as opposed to operators and their tools."""
        forms: list[Declared] = [declared]
        if isinstance(declared, Operation) and declared.variant:
            forms.append(declared.variant)
        self.performs = {form.request: form.bind(services) for form in forms}
        self.checks = {form.request: check_of(form.needs) for form in forms}
        if isinstance(declared, Operation) and (combined := declared.combined_form):
            self.performs[combined.request] = partial(self._perform_combined, combined, combined.bind(services))
            self.checks[combined.request] = check_of(combined.needs)
        self.takes_request_id = "request_id" in declared.request.__struct_fields__
        # The request metrics leave out monitoring reads, and event streams, which have no latency to measure.
        is_counted = isinstance(declared, Operation) or (self.is_for_clients and declared.reply is not EventStream)
        self.in_flight_step = int(is_counted)
        self.responses = self.traffic.responses[self.path] if is_counted else defaultdict[int, int](int)
        self.latency = self.traffic.latency[self.path] if is_counted else LatencyHistogram()

    async def perform_audited(self, perform: Perform, request: Any, caller: Any) -> Any:
        """Perform a request, and record it in the audit log unless it certainly changed nothing."""
        record = partial(self.guards.audit_log.performed, caller.access.key_id, caller.address, self.path)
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

    def note_refusal(self, error: Exception, caller: RemoteCaller) -> SimpulError:
        """Count an error in the metrics, audit it if access was denied, and return it as a SimpulError."""
        refusal = error if isinstance(error, SimpulError) else internal_error(error, self.path)
        self.responses[refusal.status] += 1
        self.traffic.limits_met.count_error(refusal)
        if self.needs_key and isinstance(refusal, ACCESS_REFUSALS):
            about = {"code": refusal.code, **refusal.fields}
            key_id = str(about.pop("key_id", caller.access.key_id))
            self.guards.audit_log.refused(key_id, caller.address, self.path, about)
        return refusal


async def invoke(operation: BoundOperation, request: Request, caller: RemoteCaller) -> Any:  # noqa: PLR0912 - hot path
    """Perform a request, and return its result. Raises CallerGone, and a SimpulError for every other failure.

    The request is decoded only after its API key is accepted and the rate limit admits it, so a flood costs the node
    little. The current task must have its own copy of `operation.context`, or have set the same variables.
    """
    traffic, memory = operation.traffic, operation.memory
    started_s = 0.0  # stays 0 for a request that is never admitted, whose latency is not measured
    try:
        access = caller.authenticate(operation.path, needs_key=operation.needs_key)
        if access.tenant and operation.path not in PROBES:
            use = caller.tenant_use = operation.guards.quotas.of(access.tenant)
            if use.requests_per_s and (admission := use.admit(caller, operation.pace_of(request))):
                await admission
                # The API key may have been revoked while the request waited.
                access = caller.authenticate(operation.path, needs_key=operation.needs_key)
        started_s = perf_counter()
        traffic.in_flight += operation.in_flight_step
        try:
            if memory.refused_from and (request.is_in_step or len(request.body) <= memory.exempt_bytes):
                # These requests pass even when new work is refused for lack of memory. A job whose step makes a write
                # can finish, and free its own memory, only after that write.
                REFUSED_FROM.set(Level.OVERDRAWN if request.is_in_step else None)
            decoded = await request.decode()
            special_case = memory.special_case
            if special_case and special_case.applies and special_case.applies(decoded):
                REFUSED_FROM.set(special_case.memory.refused_from)
            perform = operation.performs[type(decoded)]
            if access is not ANYBODY:
                operation.checks[type(decoded)](access, decoded)
                if access.client and operation.takes_request_id and decoded.request_id is not None:
                    perform = partial(_perform_with_own_id, perform, access.client)
            if operation.is_audited:
                perform = partial(operation.perform_audited, perform)
            reply = await perform(decoded, caller)
        finally:
            traffic.in_flight -= operation.in_flight_step
    except CallerGone:
        raise
    except Exception as error:
        if started_s:
            operation.latency.observe(perf_counter() - started_s)
        refusal = operation.note_refusal(error, caller)
        if isinstance(refusal, ACCESS_REFUSALS):
            await caller.wait_for_admission(operation.guards.refusals.next())
        if refusal is error:
            raise
        raise refusal from None
    operation.responses[200] += 1
    operation.latency.observe(perf_counter() - started_s)
    return reply


async def admit_other(guards: Guards, caller: RemoteCaller) -> None:
    """Rate-limit a request that matches no operation, because it counts against the quota too. Raises
    QuotaExceeded or CallerGone.
    """
    if tenant := caller.authenticate("", needs_key=False).tenant:
        use = guards.quotas.of(tenant)
        if use.requests_per_s and (admission := use.admit(caller, "quota")):
            await admission


async def _perform_with_own_id(perform: Perform, client_name: str, request: Any, caller: Caller) -> Any:
    """Perform an operation with the request id scoped to its client, so that two clients may use the same id."""
    given = request.request_id
    request.request_id = request_id_of(client_name, given)
    try:
        return await perform(request, caller)
    except RequestIdReused:
        raise RequestIdReused(request_id=given) from None
    finally:
        request.request_id = given


def internal_error(error: Exception, where: str) -> InternalError:
    """Log an unexpected exception, and return an error that has only a reference to that log entry."""
    reference = system_calls.token(6)
    log.error("internal error %s in %s", reference, where, exc_info=error)
    return InternalError(reference=reference)
