"""How long the scans of a whole topic take, and how long they block Redis.

Two operations read a whole topic: grouping its dead letters by error, and searching for one job. Both work in many
short scripts, between which Redis serves other requests. The search takes longer, because it reads every payload. The
time of the longest script comes from the slow log of Redis.
"""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import cycle
from time import perf_counter

from loadtest.bodies import DATA
from loadtest.operations import WAVE, Crowd
from loadtest.rounds import figure, ratio, table
from loadtest.stage import BenchError, Stage

NAME = "orders"


def measure(stage: Stage) -> Iterator[str]:
    """Groups and searches jobs that died of three causes, with the longest that one script blocks Redis."""
    count, redis = stage.size(100_000, 100), stage.redis("--slowlog-max-len", "100000")
    crowd, client = Crowd(stage, stage.node(redis), redis), redis.kept_client()
    crowd.node.ok("/queue/settings", topic=NAME, max_deliveries=1)
    jobs = [{"data": {"task": "fulfil", "args": [f"order {number}.", DATA]}} for number in range(count)]
    for done in range(0, count, 1000):
        crowd.node.ok("/queue/publish", topic=NAME, messages=jobs[done : done + 1000])
    errors = cycle(("KeyError: 'customer'", "TimeoutError: no answer", "ValueError: not a date"))
    while batch := crowd.ask("/queue/consume", [{"topic": NAME, "max": WAVE}])[0]["messages"]:
        crowd.ask("/queue/nack", [{"topic": NAME, "receipt": one["receipt"], "error": next(errors)} for one in batch])
    client.config_set("slowlog-log-slower-than", 50)  # µs; the commands inside the scripts would overflow the log

    def group() -> None:
        groups = crowd.node.ok("/queue/dead-groups", topic=NAME)["groups"]
        if sum(group["count"] for group in groups) != count:
            raise BenchError(f"the groups of {count} dead letters are {groups}")

    def search() -> None:
        matches, cursor = [], ""
        while cursor is not None:
            page = crowd.node.ok("/queue/search", topic=NAME, text="order 47.", cursor=cursor)
            matches += page["messages"]
            cursor = page["cursor"]
        if len(matches) != 1:
            raise BenchError(f"the search for one job found {matches}")

    def timed(scan: Callable[[], None]) -> tuple[float, float]:
        client.slowlog_reset()
        began = perf_counter()
        scan()
        took_ms = (perf_counter() - began) * 1000
        return took_ms, max(entry["duration"] for entry in client.slowlog_get(100_000)) / 1000

    found = stage.turns({"grouped": partial(timed, group), "searched": partial(timed, search)})
    rows = []
    for index, title in enumerate(("the whole scan", "its longest script, which blocks Redis")):
        grouped = [times[index] for times in found["grouped"]]
        searched = [times[index] for times in found["searched"]]
        rows.append([title, figure(grouped), figure(searched), ratio(searched, grouped)])
    yield table([f"{count:,} dead jobs", "grouping, ms", "search, ms", "search time ÷ grouping time"], rows)
