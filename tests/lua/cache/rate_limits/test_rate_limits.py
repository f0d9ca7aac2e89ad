"""cache.rate_limits: all limits count a call at one time, or none does."""

from random import Random
from typing import Any, NamedTuple

from simpul_server.limits import PER_MS_MAX
from tests.lua.cache.rate_limits.rate_limit_calls import HOUR_MS, moves_the_clock
from tests.lua.runner import Reply, Runner, now_ms, out_of_memory

SLOTS = 50
COUNT_ENTRIES = "return #cmsgpack.unpack(redis.call('GET', KEYS[1])) / 2"


class Limit(NamedTuple):
    log: str
    limit: int
    per_ms: int = HOUR_MS
    cost: int = 1
    is_short_of_memory: str = ""


def ask(run: Runner, *limits: Limit, **more: Any) -> Reply:
    first, *others = (limit.log for limit in limits)
    return run.call("cache.rate_limits", first, more_keys=others, items=[limit._asdict() for limit in limits], **more)


def test_refusal_by_one_limit_changes_no_log(run: Runner) -> None:
    limits = Limit("requests", 3), Limit("tokens", 10, cost=6)
    assert ask(run, *limits).fields == [1, 0, 2, 4]
    before = run.snapshot()
    is_allowed, wait_ms, *remaining = ask(run, *limits, reserve_within_ms=HOUR_MS // 2, request_id="r").fields
    assert (is_allowed, round(wait_ms / HOUR_MS), remaining, run.snapshot()) == (0, 1, [2, 4], before)


def test_reservation_that_needs_a_new_log_changes_nothing_when_memory_is_low(run: Runner) -> None:
    ask(run, Limit("old", 1))
    before = run.snapshot()
    old, new = Limit("old", 1, is_short_of_memory="1"), Limit("new", 1, is_short_of_memory="1")
    assert (ask(run, old, new, reserve_within_ms=PER_MS_MAX).code, run.snapshot()) == ("store_nearly_full", before)
    with out_of_memory(run):
        assert ask(run, old, new._replace(cost=0), Limit("short", 1), reserve_within_ms=PER_MS_MAX).fields[0] == 1


@moves_the_clock
def test_retry_of_a_reservation_gets_the_remaining_delay(run: Runner) -> None:
    limits = Limit("a", 1, 10_000), Limit("b", 5)
    ask(run, *limits)
    delays_s = []
    for _ in range(3):
        delays_s.append(round(ask(run, *limits, reserve_within_ms=60_000, request_id="r").fields[1] / 1000))
        run.advance_clock(6_000)
    assert (delays_s, ask(run, Limit("b", 5, cost=0)).fields) == ([10, 4, 0], [1, 0, 3])


class Model:
    """Keeps every admission with its exact time, and never drops or merges any."""

    def __init__(self) -> None:
        self.admissions: dict[str, list[tuple[int, int]]] = {}

    def earliest_ms(self, limits: list[Limit], from_ms: int, *, extra_slots: int) -> int:
        """When all limits have room, if each admission counts for some slots longer than its window."""
        times = [from_ms]
        for limit in limits:
            used = limit.cost
            for at_ms, cost in reversed(self.admissions.get(limit.log, [])):
                times.append(at_ms)  # nothing is overtaken
                used += cost
                if used > limit.limit:
                    times.append(at_ms + limit.per_ms + extra_slots * limit.per_ms // SLOTS + 1)
                    break
        return max(times)

    def admit(self, limits: list[Limit], at_ms: int) -> None:
        for limit in limits:
            self.admissions.setdefault(limit.log, []).append((at_ms, limit.cost))


def ask_either_script(run: Runner, limits: list[Limit], within_ms: int) -> tuple[int, int]:
    """Whether the call is allowed, and the time until it fits. A single limit uses cache.rate_limit."""
    if len(limits) > 1:
        is_allowed, wait_ms, *_ = ask(run, *limits, reserve_within_ms=within_ms).fields
        return is_allowed, wait_ms
    reply = run.call("cache.rate_limit", limits[0].log, **limits[0]._asdict(), reserve_within_ms=within_ms)
    is_allowed, _, *waits_ms = reply.fields
    return is_allowed, sum(waits_ms)


def compare_with_model(run: Runner, seed: int, calls: int) -> None:
    random, model, outcomes = Random(seed), Model(), set()
    known = [Limit("second", 7, 1_000), Limit("minute", 150, 60_000), Limit("tokens", 20, 5_000)]
    for _ in range(calls):
        chosen = random.sample(known, random.randint(1, len(known)))
        limits = [limit._replace(cost=random.choice((0, 1, 1, 2, 7))) for limit in chosen]
        within_ms = random.choice((0, 2_000, PER_MS_MAX))
        is_allowed, wait_ms = ask_either_script(run, limits, within_ms)
        called_ms, charged = now_ms(run), [limit for limit in limits if limit.cost]
        assert called_ms + wait_ms >= model.earliest_ms(charged, called_ms, extra_slots=0)
        assert called_ms + wait_ms <= model.earliest_ms(charged, called_ms, extra_slots=1)
        assert is_allowed == (wait_ms <= within_ms)
        if is_allowed:
            model.admit(charged, called_ms + wait_ms)
            for limit in charged:
                assert run.redis.eval(COUNT_ENTRIES, 1, run.key("rate_window", limit.log)) <= SLOTS + 1
        outcomes.add((is_allowed, wait_ms > 0))
        run.advance_clock(wait_ms if random.random() < 0.005 else random.randrange(100))
    assert outcomes == {(1, False), (1, True), (0, True)}


@moves_the_clock
def test_both_scripts_admit_at_the_times_of_a_model_and_keep_logs_short(run: Runner) -> None:
    compare_with_model(run, seed=1, calls=800)
