"""Scenarios with many waiters or holders of one lock, and how many Redis commands each script runs in them."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from typing import Any

import redis

from simpul_server.api.names import NOT_REPEATED
from simpul_server.keys import OF_OTHERS, Keys, key_form
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts.script_call import ClusterValues, Commands, commands_of

SESSION = "5e5510"
LEASE_MS = 600_000
COUNTER_FLOOR = 1 << 36
FIRST_TOKEN = COUNTER_FLOOR + 1

Costs = dict[str, list[int]]


class Bench:
    """One lock on a server, and how many commands each call of its scripts ran."""

    def __init__(self, client: redis.Redis) -> None:
        self.costs: Costs = defaultdict(list)
        self.client = client
        keys = Keys("cost")
        self._partition = keys.partitions[0]
        self._cluster = ClusterValues(keys, keep_ms=600_000)
        self._fence = f"1.{shipped().version}"
        self._commands: dict[str, Commands] = {}
        client.set(self._partition.fence, self._fence)
        client.set(self._partition.tokens, FIRST_TOKEN)

    def words(self, script: str, **args: Any) -> list[Any]:
        """EVALSHA as a node sends it."""
        made = shipped().scripts[script]
        if script not in self._commands:
            self.client.script_load(made.source)
            self._commands[script] = commands_of(made, made)
        given = {
            "owner": "holder",
            "ttl_ms": LEASE_MS,
            "highest_token": COUNTER_FLOOR,
            "generation": "",
            "waiter": "ab",
            "session": SESSION,
            "session_ms": LEASE_MS,
            "wait_ms": 0 if script == "lock.upgrade" else LEASE_MS,
            **args,
        }
        items = [given[declared.name] for declared in made.args if declared.repeats]
        mine = {
            declared.name: given[declared.name]
            for declared in made.args
            if declared.name in given and not declared.repeats
        }
        forms = [
            key_form(declared.name)
            for declared in made.keys
            if declared.repeats and not declared.name.startswith(OF_OTHERS)
        ]
        keys = [form.make(self._partition, b"lock", b"") for form in forms if form is not None]
        known = (self._partition, b"lock", NOT_REPEATED, self._cluster, self._fence.encode())
        return list(self._commands[script].make(*known, keys, items, **mine))

    def all(self, calls: Iterable[list[Any]]) -> None:
        pipeline = self.client.pipeline(transaction=False)
        for words in calls:
            pipeline.execute_command(*words)
        pipeline.execute()

    def do(self, script: str, label: str = "", **args: Any) -> Any:
        """Call it once and note what it cost, under the name of the script and the label."""
        words = self.words(script, **args)
        before = self._commands_given()
        reply = self.client.execute_command(*words)
        self.costs[f"{script} {label}".strip()].append(self._commands_given() - before - 2)  # EVALSHA and INFO
        return [b"ok", reply] if isinstance(reply, int) else reply

    def _commands_given(self) -> int:
        return sum(stats["calls"] for stats in self.client.info("commandstats").values())


def waiter_of(number: int) -> str:
    return f"{number:x}"


def waiters(bench: Bench, size: int, turns: int) -> None:
    """`size` wait for a writer."""
    token = bench.do("lock.acquire")[1]
    bench.all(bench.words("lock.wait", owner=f"w{n}", waiter=waiter_of(n)) for n in range(size))
    for _ in range(turns):
        bench.do("lock.acquire", "refused", owner="late")
        bench.do("lock.wait", owner="late", waiter="fffff")
        bench.do("lock.withdraw", owner="late", waiter="fffff")
        bench.do("lock.hand_over")
        bench.do("lock.inspect")
        bench.do("lock.renew", tokens=token)
        bench.do("lock.downgrade", token=token)
        token = bench.do("lock.upgrade", token=token)[1]
    owner = "holder"
    for number in range(min(turns, size)):
        bench.do("lock.release", "to the next", owner=owner)
        owner, token = f"w{number}", token + 1
        bench.do("lock.wait", "and take", owner=owner, waiter=waiter_of(number))


def readers(bench: Bench, size: int, turns: int) -> None:
    """`size` - 1 read, so that there is room for one more."""
    bench.all(bench.words("lock.acquire", owner=f"r{n}", mode="shared") for n in range(size - 1))
    for _ in range(turns):
        bench.do("lock.acquire", "shared", owner="more", mode="shared")
        bench.do("lock.acquire", "once more", owner="more", mode="shared", detail="1 0 0 0 ")
        bench.do("lock.release", "once of two", owner="more")
        bench.do("lock.release", "shared", owner="more")
        bench.do("lock.acquire", "exclusive, refused", owner="late")
        bench.do("lock.renew", "shared", owner="r0", tokens=FIRST_TOKEN)
        bench.do("lock.upgrade", "refused", owner="r0", token=FIRST_TOKEN)


def permits(bench: Bench, size: int, turns: int) -> None:
    """`size` - 1 permits are taken, each by another owner, of as many as there are."""
    asked = f"0 1 {size} 0 "
    semaphore = {"mode": "semaphore", "detail": asked}
    bench.all(bench.words("lock.acquire", owner=f"p{n}", **semaphore) for n in range(size - 1))
    for _ in range(turns):
        bench.do("lock.acquire", "permit", owner="more", **semaphore)
        bench.do("lock.acquire", "permit, refused", owner="late", **semaphore)
        bench.do("lock.renew", "permit", owner="p0", tokens=FIRST_TOKEN)
        bench.do("lock.release", "permit", owner="more")


SCENARIOS: tuple[Callable[[Bench, int, int], None], ...] = (waiters, readers, permits)


def measure(client: redis.Redis, size: int, turns: int) -> Costs:
    """Every scenario at this size, each call made `turns` times."""
    costs: Costs = {}
    for scenario in SCENARIOS:
        client.flushall()
        bench = Bench(client)
        scenario(bench, size, turns)
        costs.update(bench.costs)
    return costs
