"""Waits for a job's result, and warns if the caller is a job that may itself keep the other one from starting."""

from typing import Any

from simpul.common.clock import steady_s
from simpul.common.seconds import seconds_to_wait
from simpul.error import JobPending
from simpul.queue.message import Source
from simpul.steps.running_job import current_run
from simpul.tasks import jobs
from simpul.transport.call import Flow
from simpul.worker.registration import clients_with_workers

_UNSTARTED_S = 3.0


def wait_for_result(source: Source, job_id: str, wait: float | None, kind: Any) -> Flow[Any]:
    """No process knows whether another has a free slot, so the sign is that the other job does not start."""
    run = current_run()
    if run and any(
        worker.topic.name == source.name for client in [*clients_with_workers] for worker in client._workers
    ):
        ends_at = steady_s() + seconds_to_wait(wait)
        while wait := max(ends_at - steady_s(), 0):
            try:
                return (yield from jobs.result(source, job_id, min(wait, _UNSTARTED_S), kind))
            except JobPending as pending:
                if pending.state in ("ready", "waiting"):
                    run.warn_once(
                        "waits for the result of job %s of %s, which has not started. A waiting job keeps its slot and "
                        "its ordering key, so if the other job needs one of them, neither continues. Call the task "
                        "directly, give it a topic with its own workers, or wait for a signal with wait_for().",
                        *(job_id, source.name),
                    )
    return (yield from jobs.result(source, job_id, wait, kind))
