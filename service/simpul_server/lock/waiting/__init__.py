"""Requests that wait on this node for locks: all of them in `parked_requests`, one of them in `queued_request`.

docs/internals.md#waiting explains the design. An exclusive request for one lock skips `lock.acquire` if others already
wait for that lock on this node, unless it is re-entrant. This shortcut is off while Redis is busy. It is also off while
responses wait for replicas, because the request could overtake earlier ones that are still in `lock.acquire` on other
nodes.

`parked_requests` handles expired leases, lost wake-ups and lost queues. The other events are:

* A node dies. Once its session has expired, hand-overs skip its requests. If one of them was already woken, the next
  node that renews a session in the partition finds the unused wake-up, and passes it on.
* A quarantine ends. One message wakes all queues of the partition. If that message is lost, each node checks at the end
  time that it last received.
* The client retries. A retry with the same `request_id` takes over the place or the grant, through any node. If the
  first node has already withdrawn the request, the retry joins at the end.
* Redis does not reply when a request leaves the queue. The node tries once a second to withdraw the request's place,
  and any grant.
"""
