"""Sends the requests that may store a step's failure.

A redrive needs the names of the steps that ran beside the first failure of a journal. If every request had them, the
bytes of concurrent steps would grow with the square of their number.
"""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from simpul.api_types import ChildrenProgress, ChildrenRequest, FailStepRequest, Step
from simpul.error import SimpulError
from simpul.steps.activities import Activity, RunningSteps
from simpul.steps.writer import StepWriter
from simpul.transport.call import Flow, call


class FailureWriter:
    def __init__(self, writer: StepWriter, running: RunningSteps) -> None:
        self._writer = writer
        self._running = running
        self._has_stored_failure = False
        self._nodes_ask_for_names = True

    def write(self, step: Activity, request: FailStepRequest | ChildrenRequest, problem: str) -> Flow[bytes]:
        may_fail = not request.return_failures if isinstance(request, ChildrenRequest) else request.retry_in_ms is None
        if may_fail and not self._has_stored_failure and self._running.names_beside(step):
            if isinstance(request, ChildrenRequest) and self._nodes_ask_for_names:
                body = yield from self._write_without_names(step, request, problem)
                if body is not None:
                    return body
            request.beside = self._running.names_beside(step)
        return (yield from self._writer.write(call(request), problem, step=step))

    def on_concluded(self, stored: Step) -> None:
        children, failure = stored.children, stored.failure
        if (failure and failure.final) or (children and children.failures and not children.return_failures):
            self._has_stored_failure = True

    def _write_without_names(self, step: Activity, request: ChildrenRequest, problem: str) -> Flow[bytes | None]:
        """Returns None if the request must be repeated with the names."""
        on_demand = call(replace(request, beside_on_demand=True))
        try:
            body = yield from self._writer.write(on_demand, problem, step=step, is_shared=True)
        except SimpulError as error:
            if error.retry != "no":
                raise
            # Nodes of 0.7.0 refuse the field. The repeated request gets any other refusal again.
            self._nodes_ask_for_names = False
            return None
        return None if msgspec.json.decode(body, type=ChildrenProgress).needs_beside else body
