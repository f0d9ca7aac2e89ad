"""Near `maxmemory`, outcomes of request ids expire early only if they would take too much of the free memory."""

from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.api.names import RequestIdentity
from simpul_server.keys import Keys
from simpul_server.queue import memory
from simpul_server.store.connection.memory_limit import MemoryLimit

GB = 10**9
KEEP_MS = 600_000


@pytest.mark.parametrize(
    ("percent", "per_s", "deliveries", "expected_s"),
    [
        (89, 2_000, 0, 600),
        (96, 10, 0, 600),
        (96, 2_000, 0, 7.8),
        (96, 2_000, 100, 0.38),
        (120, 10, 0, 372),
    ],
)
def test_outcomes_are_kept_as_long_as_they_fit_at_their_rate(
    monkeypatch: pytest.MonkeyPatch, percent: int, per_s: int, deliveries: int, expected_s: float
) -> None:
    limit = MemoryLimit(85, lambda: None)
    limit.update(b"used_memory:%d\r\nmaxmemory:%d\r\n" % (GB * percent // 100, GB))
    scripts: Any = SimpleNamespace(memory_limit=lambda _: limit, outcome_keep_ms=KEEP_MS)
    queue_memory, partition = memory.QueueMemory(scripts), Keys("test").partitions[0]
    times = [number / per_s for number in range(5 * per_s)]
    monkeypatch.setattr(memory, "steady_s", iter(times).__next__)
    *_, last = (queue_memory.with_outcome_ttl(partition, RequestIdentity(b"id", b"print"), deliveries) for _ in times)
    assert (last.keep_ms or KEEP_MS) / 1000 == pytest.approx(expected_s, rel=0.02)
