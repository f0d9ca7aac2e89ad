"""A small program for each rule of a replay."""

from typing import NamedTuple

from tests.job_programs.replays.fresh_workers.trial import KINDS
from tests.job_programs.replays.program import (
    SOLD_OUT,
    Operation,
    children,
    cleanup,
    crash,
    decimal,
    gather,
    helper,
    limited,
    message,
    pivot,
    reject,
    report,
    rescue,
    sale,
    sleep,
    step,
    wait,
)

ITEMS = ["tea", "rice", "salt", "oil", "figs", "corn"]
_PYTHON, _TYPESCRIPT = ("async", "blocking"), ("typescript",)


class Example(NamedTuple):
    program: list[Operation]
    kinds: tuple[str, ...] = KINDS


def _bills(*body: Operation) -> list[Operation]:
    return [helper("bill ada", list(body)), helper("bill bob", list(body))]


def _concurrent_bills(*body: Operation) -> list[Operation]:
    return [gather(*([bill] for bill in _bills(*body))), report()]


EXAMPLES = {
    "step in a shared helper": Example([*_bills(step("charge")), report()]),
    "sleep in a shared helper": Example(_bills(sleep("cool-off"))),
    "named wait in a shared helper": Example([*_bills(wait("approval", "named")), report()]),
    "same signal in a shared helper": Example(_bills(wait("approval", "shared"))),
    "children in a shared helper": Example(_bills(children("prices", ["tea"], "list"))),
    "cleanup in a shared helper": Example([*_bills(cleanup("refund", has_path=False)), reject()]),
    "concurrent helpers": Example(_concurrent_bills(step("charge"), sleep("cool-off")), ("async", "typescript")),
    "helpers that share p-limit": Example(_concurrent_bills(limited("charge", "p-limit")), _TYPESCRIPT),
    "helpers that share p-queue": Example(_concurrent_bills(limited("charge", "p-queue")), _TYPESCRIPT),
    "children from a set": Example([children("prices", ITEMS, "set")]),
    "failed child in another order": Example([children("prices", ["tea", SOLD_OUT, "rice"], "rotated")]),
    "children in another order on a full topic": Example([children("prices", ITEMS, "rotated", is_topic_full=True)]),
    "children with a reused list": Example([children("prices", ITEMS, "list", reuses_list=True)], _PYTHON),
    "Decimal without an annotation": Example([decimal("price")], _PYTHON),
    "two steps under a lock": Example([sale("sale", "two steps")]),
    "two nested steps under a lock": Example([sale("sale", "nested steps")]),
    "enqueue outside of steps": Example([message("enqueue", "mail"), message("enqueue", "mail"), sleep("a"), report()]),
    "publish outside of steps": Example([message("publish", "news"), sleep("a"), report()]),
    "publish_many outside of steps": Example([message("publish many", "news"), sleep("a"), report()]),
    "send outside of steps": Example([message("send", "tea"), crash("crash"), sleep("a")]),
    "rejection after a pivot": Example([cleanup("refund"), pivot("ship"), cleanup("recall"), reject()]),
    **{
        f"error of {name}": Example([rescue("label", name), report()], _PYTHON) for name in ("boto3", "django", "httpx")
    },
    **{
        f"error of {name}": Example([rescue("label", name), report()], _TYPESCRIPT)
        for name in ("zod", "gaxios", "aws", "own class")
    },
}
RIGHT_ON_0_19_0 = {"error of aws"}
"""The workers of 0.19.0 run all other examples wrongly. The AWS SDK recognizes its errors by their fields."""
