"""A workflow of empty steps on DBOS, which runs it in the caller's process."""

from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager

from dbos import DBOS

from loadtest.programs.async_tasks import CONCURRENCY, STEPS


@DBOS.step()
async def empty(number: int) -> int:
    return number


@DBOS.workflow()
async def with_steps(number: int) -> int:
    for _ in range(STEPS):
        number = await empty(number)
    return number


@contextmanager
def launched(postgres_port: int) -> Iterator[Callable[[int], Awaitable[int]]]:
    """Commits do not wait for the disk, as those of Redis with `appendfsync everysec` do not."""
    url = f"postgresql://postgres@127.0.0.1:{postgres_port}/postgres?options=-c%20synchronous_commit%3Doff"
    DBOS(config={"name": "bench", "system_database_url": url, "sys_db_pool_size": CONCURRENCY, "log_level": "ERROR"})
    DBOS.launch()
    try:
        yield with_steps
    finally:
        DBOS.destroy()
