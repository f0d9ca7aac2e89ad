"""How many messages a kombu consumer without a prefetch count may fetch ahead."""

import pytest
from kombu.utils.scheduling import round_robin_cycle
from simpul.celery.prefetch import Prefetch


class Fetcher:
    queue = "backlog"
    is_stopped = False


@pytest.mark.parametrize(("reads", "read_ahead"), [(1, 100), (300, 600), (500, 1_000), (5_000, 1_000)])
def test_read_ahead_of_a_reader_that_polls_is_twice_its_reads_from_100_to_1000(reads: int, read_ahead: int) -> None:
    prefetch, fetcher = Prefetch(round_robin_cycle()), Fetcher()
    prefetch.add(fetcher, more_follow=False)
    for tag in map(str, range(reads)):
        assert prefetch.take(fetcher, 1) == 1
        prefetch.mark_read([tag])
    prefetch.mark_starved()
    assert prefetch.take(fetcher, 100_000) == read_ahead
