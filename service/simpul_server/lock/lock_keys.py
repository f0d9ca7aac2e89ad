"""The Redis keys of one lock and its partition, and the groups of locks that are taken together."""

from collections.abc import Sequence
from functools import lru_cache

from simpul_server.api.names import encode_name
from simpul_server.error_registry import FieldInvalid
from simpul_server.keys import Keys, Partition
from simpul_server.limits import LOCK_PARTITIONS_MAX

LOCK_KEYS_KEPT = 1024


class LockKeys:
    __slots__ = ("keys", "lock", "name_in_keys", "partition")

    def __init__(self, keys: Keys, resource: str, *, field: str = "resource") -> None:
        """Build the Redis keys of `resource`. Raises FieldInvalid for the request's `field` if it is no valid name."""
        self.name_in_keys = name = encode_name(field, resource)
        self.partition: Partition = (partition := keys.partition_of(name))
        self.lock = partition.lock + name
        """Key of the lock in Redis. Nodes also identify the lock by it."""
        self.keys = (
            self.lock,
            partition.readers + name,
            partition.reader_holds + name,
            partition.waiters + name,
            partition.waiter_info + name,
        )
        """The lock's own Redis keys, in the order that lua/lock/lib/multi_lock expects."""

    @property
    def resource(self) -> str:
        return self.name_in_keys.decode()


Group = tuple[LockKeys, ...]
"""Locks of one partition, in byte order of their names. One script call takes all of them or none."""


@lru_cache(LOCK_KEYS_KEPT)
def lock_keys(keys: Keys, resource: str) -> LockKeys:
    """Return the Redis keys of a lock. Raises FieldInvalid.

    The result is cached, because a client that acquires a lock soon renews or releases it.
    """
    return LockKeys(keys, resource)


def keys_of_others(locks: Group) -> Sequence[bytes]:
    """The Redis keys of all locks except the first, whose keys `Scripts.call` adds from the script's header."""
    return [key for lock in locks[1:] for key in lock.keys] if len(locks) > 1 else ()


def tokens_of(tokens: Sequence[int | None]) -> bytes:
    """Encode one token for each lock as the script argument `tokens`. None matches any token of the owner."""
    return b" ".join(b"%d" % (token or 0) for token in tokens) if any(tokens) else b""


def grouped(keys: Keys, resources: Sequence[str]) -> tuple[Group, ...]:
    """The groups of locks of a request, in the order in which they are taken.

    Partitions are taken in ascending order, and names within a partition in byte order. This prevents deadlocks between
    two requests that share locks in several partitions. They meet at the lowest shared partition, and one of them waits
    there before it takes any lock in a higher one.

    Raises FieldInvalid, naming the field, for an invalid name, a repeated name, or too many partitions.
    """
    first_at: dict[bytes, int] = {}
    found: dict[int, list[LockKeys]] = {}
    for number, resource in enumerate(resources):
        lock = LockKeys(keys, resource, field=f"resources[{number}]")
        if lock.name_in_keys in first_at:
            raise FieldInvalid(field=f"resources[{number}]", reason=f"repeats resources[{first_at[lock.name_in_keys]}]")
        first_at[lock.name_in_keys] = number
        found.setdefault(lock.partition.number, []).append(lock)
    if len(found) > LOCK_PARTITIONS_MAX:
        reason = (
            f"are spread over {len(found)} partitions, and at most {LOCK_PARTITIONS_MAX} are taken in one request: "
            "names that share a part in braces live in one"
        )
        raise FieldInvalid(field="resources", reason=reason)
    return tuple(tuple(sorted(found[number], key=lambda lock: lock.name_in_keys)) for number in sorted(found))
