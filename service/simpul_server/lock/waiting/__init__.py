"""Requests that wait on this node for locks. `parked_requests` tracks and wakes them, and `queued_request` runs one.

docs/internals.md#waiting explains the design. A request normally joins a wait queue after `lock.acquire` has refused
it. `AcquireCalls.may_skip_first_try` says when it skips that call.

`parked_requests` handles expired leases, lost wake-ups and lost queues. The other events are:

* A node dies. Once its session in Redis has expired, the scripts skip its requests. If one of them was already woken,
  the next node that renews a session in the partition finds the unused wake-up, and passes it on.
* A quarantine ends, so locks can be granted again after a data loss. One message wakes all queues of the partition. If
  that message is lost, each node checks at the end time that it last received.
* The client retries. A retry with the same `request_id` takes over the queue entry or the grant, through any node. If
  the first node has already withdrawn the request, the retry joins at the end.
* Redis does not reply when a request leaves the queue. The node then tries once a second to remove the request's queue
  entry, and to release any grant.
"""
