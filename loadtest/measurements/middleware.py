"""The CPU time of a node with SIMPUL_MIDDLEWARE, as a multiple of its time on the fast path.

With the setting, every request goes through ASGI and the router. Three nodes get the waves of `cost` in turn: one
without the setting, one with an empty list of middleware, and one with a middleware that does nothing.
"""

from collections.abc import Iterator

from loadtest.operations import OPERATIONS, Crowd, costs_in_turns
from loadtest.rounds import ratio, table
from loadtest.stage import Stage, new_name
from tests.harness.support import ROOT

FAST_PATH = "fast path"
SETTINGS = {
    "an empty list": "loadtest.programs.middleware:EMPTY",
    "one `BaseHTTPMiddleware`": "loadtest.programs.middleware:BASE_HTTP",
}
TITLES = ("acquire + release", "publish", "publish 100", "cache get, near")


def measure(stage: Stage) -> Iterator[str]:
    def crowd(setting: str) -> Crowd:
        redis = stage.redis()
        return Crowd(stage, stage.node(redis, SIMPUL_MIDDLEWARE=setting, PYTHONPATH=str(ROOT)), redis)

    crowds = {side: crowd(setting) for side, setting in {FAST_PATH: "", **SETTINGS}.items()}

    def row(title: str) -> list[str]:
        costs = costs_in_turns(stage, crowds, OPERATIONS[title], new_name())
        times = {side: [cost.node_us for cost in rounds] for side, rounds in costs.items()}
        return [title, *(ratio(times[side], times[FAST_PATH], 1) for side in SETTINGS)]

    yield table(["node CPU time, ratio to the fast path", *(f"with {side}" for side in SETTINGS)], map(row, TITLES))
