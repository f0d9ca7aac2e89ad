"""redis.asyncio with a WAIT in the pipeline of each write, so that both replicas have it after one round trip."""

from secrets import token_hex

from redis.asyncio import Redis

from loadtest.stage import BenchError

REPLICAS = 2
WAIT_MS = 10_000
LEASE_MS = 30_000
RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end"


async def write(client: Redis, *command: str | int) -> None:
    pipeline = client.pipeline(transaction=False)
    pipeline.execute_command(*command)
    reply, copies = await pipeline.wait(REPLICAS, WAIT_MS).execute()
    if not reply or copies != REPLICAS:
        raise BenchError(f"{command[0]} returned {reply!r}, and reached {copies} replicas")


async def hold(client: Redis, release_sha: str, caller: int) -> None:
    name, token = f"lock:{caller}", token_hex()
    await write(client, "SET", name, token, "NX", "PX", LEASE_MS)
    await write(client, "EVALSHA", release_sha, 1, name, token)
