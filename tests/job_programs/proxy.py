"""The HTTP proxy between the workers and the node. It records what the node accepts, triggers faults, and decides how
steps end. Each worker has its own port.
"""

import asyncio
import json
import math
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable
from contextlib import nullcontext
from functools import partial
from typing import Any

from aiohttp import ClientConnectionError, ClientSession, ClientTimeout, web

from tests.harness.support import eventually
from tests.job_programs.history import History
from tests.job_programs.scenario import OF_SAGAS, STEP, Fault, Scenario

Inject = Callable[[Fault, int, str | None], Awaitable[None]]
"""Gets the port of the worker and the receipt whose request has triggered the fault."""

_SLOW_STEP_S = 0.2
"""Time for a faulty worker to end the run too early. It decides what a trial finds, but cannot make it fail."""
_HUNG_STEP_EXTENSIONS = 8
"""They take at least twice the time limit. The worker of a saga keeps extending until the step ends."""
_HOP_HEADERS = ("host", "connection", "content-length", "transfer-encoding", "keep-alive")
_SETTLING = ("/queue/ack", "/queue/nack", "/queue/bury", "/queue/suspend")


def _disconnect(request: web.BaseRequest) -> web.Response:
    """Returns a response that nobody receives."""
    if request.transport is not None:
        request.transport.abort()
    return web.Response()


def _operation_name(stored: dict[str, Any]) -> str | None:
    """A call inside a step is stored as `outer > inner`. The names of operations are unique without that prefix."""
    return stored["name"].rpartition(" > ")[2] if stored.get("name") else None


def _may_wait(fields: dict[str, Any]) -> bool:
    return bool(fields.get("wait_ms") or fields.get("timeout"))


class Proxy:
    def __init__(self, scenario: Scenario, history: History, node_url: str, inject: Inject) -> None:
        self.exclusive = asyncio.Lock()
        """Held for each request that does not wait, so the history has them in the order of the node. A fault that
        holds it is atomic for the workers."""
        self.errors: list[Exception] = []
        self._history, self._inject = history, inject
        self._steps = {operation["name"]: operation for operation in scenario.operations()}
        self._executions = Counter[str]()
        self._skips_left = {fault: fault.skip for fault in scenario.faults}
        self._session = ClientSession(node_url, timeout=ClientTimeout(), auto_decompress=False)
        self._runner = web.ServerRunner(web.Server(self._handle, handler_cancellation=True), shutdown_timeout=0.01)
        self._tasks: set[asyncio.Task[web.Response]] = set()
        self._polling: set[asyncio.Task[Any] | None] = set()
        """Those that wait at the node."""
        self._extension_locks = defaultdict[str, asyncio.Lock](asyncio.Lock)
        """By receipt."""

    async def listen(self) -> int:
        """Opens another port."""
        if self._runner.server is None:
            await self._runner.setup()
        await web.TCPSite(self._runner, "127.0.0.1", 0).start()
        return self._runner.addresses[-1][1]

    async def close(self) -> None:
        await self._runner.cleanup()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self._session.close()

    async def _handle(self, request: web.BaseRequest) -> web.Response:
        """A request goes on after its client has disconnected, so that its outcome is recorded. A wait for messages
        or locks does not: the node would give them to nobody."""
        port, body = request.get_extra_info("sockname")[1], await request.read()
        fields = json.loads(body) if body else dict(request.query)
        task = asyncio.create_task(self._respond(request, port, body, fields))
        self._tasks.add(task)
        task.add_done_callback(self._on_done)
        try:
            return await asyncio.shield(task)
        finally:
            if task in self._polling:
                task.cancel()

    def _on_done(self, task: asyncio.Task[web.Response]) -> None:
        self._tasks.discard(task)
        if not task.cancelled() and isinstance(error := task.exception(), Exception):
            self.errors.append(error)

    async def _respond(self, request: web.BaseRequest, port: int, body: bytes, fields: dict[str, Any]) -> web.Response:
        receipt = fields.get("receipt") or fields.get("receipts", [None])[0]
        if request.path == "/queue/consume" and not self._history.find("polling", worker=port):
            self._history.add("polling", worker=port)
        faults = self._triggered(request.path, receipt, _operation_name(fields))
        for fault in faults:
            if not fault.after_request:
                await self._strike(fault, request, port, receipt)
        if request.path == STEP:
            return web.Response(text=await self._run_step(fields["name"]))
        if any(fault.kind == "kill" and not fault.after_request for fault in faults):
            return _disconnect(request)  # the worker was killed before it sent this
        if _may_wait(fields):
            self._polling.add(asyncio.current_task())
        forward = self._forward_extension if request.path == "/queue/extend" else self._forward
        try:
            response = await forward(request, body, fields)
        except ClientConnectionError:  # the node has just closed an idle connection
            response = _disconnect(request)
        self._polling.discard(asyncio.current_task())
        for fault in faults:
            if fault.after_request:
                await self._strike(fault, request, port, receipt)
        return response

    def _triggered(self, path: str, receipt: str | None, name: str | None) -> list[Fault]:
        due = []
        for fault in [fault for fault in self._skips_left if fault.path == path and fault.step in (None, name)]:
            if fault.job is None or self._history.find("run", receipt=receipt, job=fault.job):
                self._skips_left[fault] -= 1
                due += [fault] * (self._skips_left[fault] == -1)
        return due

    async def _strike(self, fault: Fault, request: web.BaseRequest, port: int, receipt: str | None) -> None:
        if fault.kind == "lose_response":
            self._history.add("fault", name=fault.kind, path=fault.path, receipt=receipt)
            _disconnect(request)
        elif fault.kind in ("long_step", "hung_step"):
            self._history.add("fault", name=fault.kind, receipt=receipt)
            # The second extension is sent after the step's siblings have ended.
            await self._hold_step(request, receipt, 2 if fault.kind == "long_step" else _HUNG_STEP_EXTENSIONS)
        else:
            await self._inject(fault, port, receipt)

    async def _hold_step(self, request: web.BaseRequest, receipt: str | None, extensions: int) -> None:
        """Waits until the step is interrupted, its delivery has ended, or was extended this many more times."""
        count = partial(self._history.count, receipt=receipt)
        extensions += count("extending")
        await eventually(
            lambda: (
                request.transport is None or count("settled") or count("refused") or count("extending") >= extensions
            ),
            "the end of a step",
            math.inf,  # the trial has the deadline
        )

    async def _run_step(self, name: str) -> str:
        step, number = self._steps[name], self._executions[name]
        self._executions[name] += 1
        if step.get("slow"):
            await asyncio.sleep(_SLOW_STEP_S)
        failures = step.get("failures", [])
        return failures[number] if number < len(failures) else "done"

    async def _forward_extension(self, request: web.BaseRequest, body: bytes, fields: dict[str, Any]) -> web.Response:
        """Drops a retry that has timed out behind an earlier extension. Workers retry within a fraction of the lease,
        so on a slow machine their retries would queue up for `exclusive` faster than they are served."""
        async with self._extension_locks[fields["receipt"]]:
            if request.transport is None:
                return _disconnect(request)
            return await self._forward(request, body, fields)

    async def _forward(self, request: web.BaseRequest, body: bytes, fields: dict[str, Any]) -> web.Response:
        headers = {name: value for name, value in request.headers.items() if name.lower() not in _HOP_HEADERS}
        async with (
            nullcontext() if _may_wait(fields) else self.exclusive,
            self._session.request(request.method, request.rel_url, data=body, headers=headers) as response,
        ):
            content = await response.read()
            self._record(request.path, fields, response.status, json.loads(content or "{}"))
        headers = {name: value for name, value in response.headers.items() if name.lower() not in _HOP_HEADERS}
        return web.Response(status=response.status, body=content, headers=headers)

    def _record(self, path: str, request: dict[str, Any], status: int, response: dict[str, Any]) -> None:
        add, receipt = self._history.add, request.get("receipt")
        if path == "/lock/release":
            add("releasing", resource=request["resource"], token=request["token"])
        elif path == "/queue/extend":
            add("extending", receipt=receipt)
        if receipts := [found["receipt"] for found in response.get("messages", [response]) if found.get("receipt")]:
            add("delivered", receipts=receipts)
        if status >= 400:
            add("refused", receipt=receipt, path=path, code=response["code"])
        elif path == "/queue/step":
            for step in (request, *request.get("following", ())):
                add("stored", receipt=receipt, name=_operation_name(step))
        elif path == OF_SAGAS["on_failure"]:
            add("registered", receipt=receipt, name=_operation_name(request), id=response["id"])
        elif path in OF_SAGAS.values():
            self._record_step(receipt, path, response)
        elif path in _SETTLING and response.get("suspended", True):
            refusals = {refusal["receipt"]: refusal["code"] for refusal in response.get("refused", ())}
            how = "postpone" if request.get("count_attempt") is False else path.removeprefix("/queue/")
            for settled in request.get("receipts", [receipt]):
                if settled in refusals:
                    add("refused", receipt=settled, path=path, code=refusals[settled])
                else:
                    error = request.get("error") or request.get("reason")
                    add("settled", receipt=settled, how=how, error=error, pause=_operation_name(request))

    def _record_step(self, receipt: str | None, path: str, response: dict[str, Any]) -> None:
        step = response.get("step", response)
        if step.get("failure", {}).get("final") or (
            step["state"] == "done" and step.get("children", {}).get("failures")
        ):
            self._history.add("concluded", receipt=receipt, name=_operation_name(step))
        if "refused" in response:
            self._history.add("refused", receipt=receipt, path=path, code=response["refused"])
