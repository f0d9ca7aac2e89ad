"""The highest known fencing token of each partition.

Redis counts the tokens. If its counter is not higher than a token that was already issued, its data went back in
time. Nodes and leader exchange these numbers in reports and their responses.
"""

from collections.abc import Collection, Iterable

from simpul_server.decisions.recovery.grant_times import GrantTimes
from simpul_server.keys import COUNTER_BITS, PARTITIONS, Partition
from simpul_server.store.connection.link import Link


class HighestTokens:
    def __init__(self) -> None:
        self._numbers = [0] * PARTITIONS
        self.grant_times = GrantTimes()

    def highest(self, partition: Partition) -> int:
        """The highest known token of a partition; 0 if none is known."""
        return self._numbers[partition.number]

    def floor(self, partition: Partition, generation: int) -> int:
        """The highest known token, or the first number of the generation. An intact counter is higher."""
        return max(generation << COUNTER_BITS, self.highest(partition))

    def note(self, partition: Partition, token: int) -> None:
        """Record a token that Redis has issued."""
        self._numbers[partition.number] = max(self._numbers[partition.number], token)

    def learn(self, numbers: Iterable[int]) -> None:
        """Add the result of `all` from another node."""
        for number, token in enumerate(numbers):
            self._numbers[number] = max(self._numbers[number], token)
        self.grant_times.sample(self._numbers)

    def all(self) -> tuple[int, ...]:
        """The highest tokens in the order of partitions."""
        return tuple(self._numbers)

    async def find_rollback(self, link: Link, partitions: Collection[Partition], generation: int) -> Partition | None:
        """The first of these partitions whose counter at `link` is not higher than a known token of this generation;
        None if there is none. Tokens of earlier generations prove nothing, because every generation begins above them.
        Raises the store's errors."""
        asked = [p for p in partitions if self.highest(p) >> COUNTER_BITS == generation]
        highest = [self.highest(p) for p in asked]
        counters = await link.execute_all(("GET", p.tokens) for p in asked)
        for partition, token, counter in zip(asked, highest, counters, strict=True):
            # An error means that the partition has moved to another primary. In a quarantine, its end stands before the
            # counter.
            if isinstance(counter, bytes | None) and int((counter or b"0").split()[-1]) <= token:
                return partition
        return None
