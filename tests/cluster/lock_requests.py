"""Requests for locks to nodes on virtual time, and what the nodes show of them."""

from typing import Any

from simpul_server.keys import Keys
from tests.simulator.timed import TimedCluster, TimedNode


def acquire(node: TimedNode, resource: str, owner: str, **more: Any) -> Any:
    return node.post("/lock/acquire", {"resource": resource, "owner": owner, "timeout": 0, **more}).json


def acquire_all(node: TimedNode, names: list[str], owner: str, **more: Any) -> Any:
    return node.post("/lock/acquire", {"resources": names, "owner": owner, "timeout": 0, **more}).json


def release(node: TimedNode, resource: str, owner: str) -> None:
    answer = node.post("/lock/release", {"resource": resource, "owner": owner})
    assert answer.status == 200, answer.json


def target(names: list[str]) -> dict[str, Any]:
    """Return the request fields that name one lock or several."""
    return {"resources": names} if len(names) > 1 else {"resource": names[0]}


def release_all(node: TimedNode, names: list[str], owner: str) -> None:
    answer = node.post("/lock/release", {**target(names), "owner": owner})
    assert answer.status == 200, answer.json


def wait_queue(node: TimedNode, resource: str) -> list[str]:
    """Return the owners in the lock's wait queue."""
    return [waiter["owner"] for waiter in node.get(f"/lock/{resource}").json["waiters"]]


def holder(node: TimedNode, resource: str) -> str | None:
    holders = node.get(f"/lock/{resource}").json["holders"]
    return holders[0]["owner"] if holders else None


def in_partitions(name: str, count: int) -> list[str]:
    """Return lock names in different partitions, in the order in which a multi-lock request takes them."""
    keys = Keys("simpul")
    found = {keys.partition_of(f"{name}{number}".encode()).number: f"{name}{number}" for number in range(200)}
    assert len(found) >= count
    return [found[number] for number in sorted(found)[:count]]


def left_behind(cluster: TimedCluster, names: list[str]) -> list[bytes]:
    """Return the remaining Redis keys of these locks and their wait queues."""
    return [key for key in cluster.redis.names() for name in names if key.endswith(f":{name}".encode())]


class Waiting:
    """An acquire, or another request, that has joined a wait queue."""

    def __init__(
        self,
        cluster: TimedCluster,
        node: TimedNode,
        resource: str,
        owner: str,
        *,
        path: str = "/lock/acquire",
        **more: Any,
    ) -> None:
        """`resource`: the lock that the request waits for, even if it asks for several `resources`."""
        self._cluster = cluster
        what = {} if "resources" in more else {"resource": resource}
        self._asked = node.begin_post(path, {"owner": owner, "timeout": 10, **what, **more})
        watching = next(one for one in cluster.nodes if one is not node)
        cluster.wait_until(lambda: self.is_answered or owner in wait_queue(watching, resource), f"{owner} to wait")

    @property
    def is_answered(self) -> bool:
        return self._asked.done()

    def result(self) -> Any:
        return self._cluster.result(self._asked).json

    def leave(self) -> None:
        """The client closes its connection."""
        self._asked.cancel()


def renew(node: TimedNode, grant: dict[str, Any], **more: Any) -> dict[str, Any]:
    body = {"resource": grant["resource"], "owner": grant["owner"], "token": grant["token"], **more}
    answer: dict[str, Any] = node.post("/lock/renew", body).json
    return answer


def release_once(node: TimedNode, grant: dict[str, Any]) -> dict[str, Any]:
    body = {"resource": grant["resource"], "owner": grant["owner"], "token": grant["token"]}
    answer: dict[str, Any] = node.post("/lock/release", body).json
    return answer


def holders(node: TimedNode, resource: str) -> list[str]:
    return sorted(holder["owner"] for holder in node.get(f"/lock/{resource}").json["holders"])


def acquire_held(node: TimedNode, owner: str, **more: Any) -> dict[str, Any]:
    """Acquire the lock named `held`."""
    return acquire(node, "held", owner, **more)
