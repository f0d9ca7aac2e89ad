"""The checker of coalescing. The promises: docs/guarantees.md#jobs.

`coalesce` is a publish with the flag. It has `data`, which no other request has, and if it is acknowledged the `id` of
the job. `begin` is a consume; a delivery has `id` and `data`. The drain records `drained`.
"""

from tests.chaos.history import Event, History, Violation, conflict, losses, select


def coalesced_job_begins_after_the_request(history: History) -> list[Violation]:
    """Check that the job of an acknowledged request is delivered, only after the request, and never with the data of
    another key or of a request that was acknowledged before it began."""
    attempts, requests = select(history, "coalesce"), select(history, "coalesce", outcome="ok")
    key_of = {attempt.values["data"]: attempt.values["key"] for attempt in attempts}
    acknowledged_ms = {request.values["data"]: request.completed_ms for request in requests}
    deliveries: dict[str, list[Event]] = {}
    for begin in select(history, "begin", outcome="ok"):
        deliveries.setdefault(begin.values.get("id", ""), []).append(begin)
    last_loss_ms = max((loss.completed_ms for loss in losses(history)), default=float("-inf"))
    is_drained, found = bool(select(history, "drained")), []
    for request in requests:
        if request.asked_ms <= last_loss_ms:
            continue
        job = request.values["id"]
        if is_drained and job not in deliveries:
            found.append(conflict("coalesced job lost", f"{job} was never delivered", request))
        for delivery in deliveries.get(job, ()):
            if delivery.asked_ms <= last_loss_ms:
                continue  # Redis may have lost this delivery, and kept the job
            data = delivery.values["data"]
            is_stale = acknowledged_ms.get(data, float("inf")) < request.asked_ms
            if is_stale or key_of.get(data) != request.values["key"] or delivery.completed_ms < request.asked_ms:
                says = f"{job} was delivered with {data}, which does not cover {request.values['data']}"
                found.append(conflict("coalesced request dropped", says, request, delivery))
    return found
