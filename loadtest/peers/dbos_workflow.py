"""Workflows of empty steps and children on DBOS, which runs them in the caller's process."""

from collections.abc import Iterator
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


@DBOS.workflow()
async def child(number: int) -> int:
    return number


@DBOS.workflow()
async def with_children(count: int) -> list[int]:
    """Starts them directly, because a queue would add its polling interval."""
    handles = [await DBOS.start_workflow_async(child, number) for number in range(count)]
    return [await handle.get_result() for handle in handles]


@contextmanager
def launched(postgres_port: int) -> Iterator[None]:
    """Commits do not wait for the disk, as those of Redis with `appendfsync everysec` do not."""
    url = f"postgresql://postgres@127.0.0.1:{postgres_port}/postgres?options=-c%20synchronous_commit%3Doff"
    DBOS(config={"name": "bench", "system_database_url": url, "sys_db_pool_size": CONCURRENCY, "log_level": "ERROR"})
    DBOS.launch()
    try:
        yield
    finally:
        DBOS.destroy()
