"""Whatever happened before, a leader whose Redis works again opens every partition."""

from contextlib import closing

import pytest

from tests.harness.support import DEFAULT_FLAVOUR
from tests.server.decisions.generations.histories import History


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(40))
@pytest.mark.first_cases(10)
async def test_all_partitions_are_open_with_rising_tokens_after_a_generated_history(servers, seed):
    history = History(servers[DEFAULT_FLAVOUR].port, seed)
    with closing(history.redis) as redis:
        await history.run()
        print(*history.lines, sep="\n")
        assert set(redis.values("fence")) == {f"{history.state.generation}.{history.state.script_set}"}
        for partition, counter in zip(redis.keys.partitions, redis.values("tokens"), strict=True):
            assert int(counter.split()[-1]) > history.tokens.floor(partition, history.state.generation)
