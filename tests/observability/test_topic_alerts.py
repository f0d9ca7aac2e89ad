"""The alerts on lost messages, blocked keys, rates, pauses and moved letters, with series that promtool generates.

A series has a value for every minute. test_topic_incidents.py has the twins that the nodes' metrics decide.
"""

import re
from collections import deque
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.observability.alert_rules import ALERTS, assert_alerts

pytestmark = pytest.mark.slow

LOSES, BLOCKED, PAUSED = "SimpulTopicLosesMessages", "SimpulKeyBlocked", "SimpulTopicPaused"
STUCK, LETTERS, NO_WORKER = "SimpulTopicStuck", "SimpulDeadLetters", "SimpulTopicWithoutWorker"


def series_of(topic: str, instance: str = "n1", **values: str) -> dict[str, str]:
    """`paused_publish` and `paused_consume` stand for the two series of simpul_topic_paused."""
    series = {}
    for name, samples in values.items():
        metric, labels = name, f'topic="{topic}",instance="{instance}"'
        if name.startswith("paused_"):
            metric, labels = "paused", f'{labels},what="{name.removeprefix("paused_")}"'
        series[f"simpul_topic_{metric}{{{labels}}}"] = samples
    return series


def firing(alert: str, *topics: str) -> set[tuple[str, str]]:
    return {(alert, topic) for topic in topics}


def test_lost_messages_alert_needs_continued_losses_without_a_consumer(tmp_path: Path) -> None:
    every_15_minutes = " ".join(["1 0x13"] * 5)
    series = {
        **series_of("expires", expired_total="0+5x70", attended="0x70"),
        **series_of("drops", dropped_total="0+5x70", attended="0x70"),
        **series_of("failed scrapes", dropped_total="0+1x9 stale 11+1x9 stale 22+1x48", attended="0x9 stale 0x59"),
        **series_of("moves", dropped_total="0+5x9 stale", attended="0x9 stale"),
        **series_of("moves", "n2", dropped_total="_x10 50+5x60", attended="_x10 0x60"),
        **series_of("gets a worker", expired_total="0+5x70", attended="0x29 1x40"),
        # The twins.
        **series_of("presence", expired_total="0+5x70", dropped_total="0+5x70", attended="1x70"),
        **series_of("worker every 15 minutes", expired_total="0+5x70", attended=every_15_minutes),
        **series_of("one burst", expired_total="0x5 5000x65", attended="0x70"),
        **series_of("new owner", expired_total="5000x9 stale", attended="0x9 stale"),
        **series_of("new owner", "n2", expired_total="_x10 5000x60", attended="_x10 0x60"),
    }
    lasting = firing(LOSES, "expires", "drops", "failed scrapes", "moves")
    incidents = lasting | firing(LOSES, "gets a worker")
    expected = {"until 15m": set(), "17m": incidents, "31m": lasting, "until 70m": incidents}
    assert_alerts(tmp_path, series, 60, expected, {LOSES})


def test_blocked_key_alert_fires_after_25_minutes_also_if_attempts_are_slow(tmp_path: Path) -> None:
    slow_attempts = " ".join(f"{minute * 60} stale _ _" for minute in range(0, 40, 4))
    series = {
        **series_of("poison", key_blocked_seconds="0+60x40 stale"),
        **series_of("slow attempts", key_blocked_seconds=slow_attempts),
        # The twins.
        **series_of("cancelled", key_blocked_seconds="0+60x19 stale"),
        **series_of("old job fails briefly", key_blocked_seconds="_x5 86400+60x2 stale"),
    }
    incidents = firing(BLOCKED, "poison", "slow attempts")
    expected = {"until 25m": set(), "26m": incidents, "47m": set(), "until 60m": incidents}
    assert_alerts(tmp_path, series, 60, expected, {BLOCKED})


def keyed(topic: str, waiting: list[int], others: int = 1, ready_age_s: int = 0) -> dict[str, str]:
    """A topic with these waiting messages, and `others` that are ready, delayed or in flight."""
    return series_of(
        topic,
        waiting_messages=" ".join(map(str, waiting)),
        messages=" ".join(str(count + others) for count in waiting),
        ready_age_seconds=f"{ready_age_s}x{len(waiting) - 1}",
    )


def test_blocked_key_alert_fires_while_a_key_falls_behind(tmp_path: Path) -> None:
    """Each topic is idle for 30 minutes first."""
    idle, minutes = [0] * 30, range(90)
    growing = idle + [30 * minute for minute in minutes]
    series = {
        **keyed("twice as fast", growing),
        **keyed("bursts every 5 minutes", idle + [300 * (minute // 5 + 1) - 30 * minute for minute in minutes]),
        **keyed("repaired", idle + [30 * min(minute, 90 - minute) for minute in minutes]),
        **series_of("moves", waiting_messages="0x29 0+30x20 stale", messages="1x29 1+30x20 stale"),
        **series_of("moves", ready_age_seconds="0x50 stale"),
        **series_of("moves", "n2", waiting_messages="_x52 660+30x67", messages="_x52 661+30x67"),
        **series_of("moves", "n2", ready_age_seconds="_x52 0x67"),
        # The twins.
        **keyed("one burst", idle + [5_000 - 30 * minute for minute in minutes]),
        **keyed("import of 15 minutes", idle + [500 * min(minute, 15) - 30 * minute for minute in minutes]),
        **keyed("long holder", idle + [20] * 90),
        **keyed("holder of 25 minutes", idle + [5 * minute if minute <= 25 else 0 for minute in minutes]),
        **keyed("keeps up", idle + [10 + minute * 7 % 20 for minute in minutes]),
        **keyed("many keys at rush hour", growing, others=1_000),
        **keyed("no worker", growing, ready_age_s=301),
        **series_of("node of 0.16.0", messages="0+30x119", ready_age_seconds="0x119"),
    }
    lasting = firing(BLOCKED, "twice as fast", "bursts every 5 minutes", "moves")
    incidents = lasting | firing(BLOCKED, "repaired")
    expected = {"until 58m": set(), "65m": incidents, "90m": lasting, "until 119m": incidents}
    assert_alerts(tmp_path, series, 60, expected, {BLOCKED})


def test_stuck_alert_skips_a_backlog_that_shrinks_at_the_rate_of_its_topic(tmp_path: Path) -> None:
    age, shrinking, held = "0+60x90", "100000-600x90", "_x5 1x85"
    newsletter = {"ready_age_seconds": age, "messages": shrinking}
    ends_at_20m = {"ready_age_seconds": age, "messages": "100000-600x19 88000x70", "held_by_rate": "_x5 1x14 stale"}
    series = {
        **series_of("rate too low", ready_age_seconds=age, messages="1000+600x90", held_by_rate=held),
        **series_of("no rate, or node of 0.16.0", "n1", **newsletter),
        **series_of("worker dies or pause begins", "n1", **ends_at_20m),
        **series_of("a day old", ready_age_seconds="85200+60x90", messages=shrinking, held_by_rate="1x90"),
        # The twins.
        **series_of("newsletter", "n1", **newsletter, held_by_rate=held),
        **series_of("worker is often busy", "n1", **newsletter, held_by_rate="_x5" + " 1 stale _ _" * 22),
        **series_of("rate per hour", ready_age_seconds=age, messages="5000x59 4000x30", held_by_rate=held),
        **series_of("moves", ready_age_seconds="0+60x20 stale", messages="100000-600x20 stale"),
        **series_of("moves", held_by_rate="_x5 1x15 stale"),
        **series_of("moves", "n2", ready_age_seconds="_x22 1320+60x68", messages="_x22 86800-600x68"),
        **series_of("moves", "n2", held_by_rate="_x22 1x68"),
    }
    at_once = firing(STUCK, "rate too low", "no rate, or node of 0.16.0")
    incidents = at_once | firing(STUCK, "worker dies or pause begins", "a day old")
    assert_alerts(tmp_path, series, 60, {"11m": at_once, "30m": incidents, "until 90m": incidents}, {STUCK})


def rate_limited(topic: str, published: dict[int, int]) -> dict[str, str]:
    """Three hours of a topic that delivers 10 messages a minute. `published` has the new messages by minute."""
    backlog = deque[int]()
    depths, ages_s = [], []
    for minute in range(181):
        for _ in range(min(10, len(backlog))):
            backlog.popleft()
        backlog.extend([minute] * published.get(minute, 0))
        depths.append(len(backlog))
        ages_s.append(60 * (minute - backlog[0]) if backlog else 0)
    return series_of(
        topic,
        messages=" ".join(map(str, depths)),
        ready_age_seconds=" ".join(map(str, ages_s)),
        held_by_rate=" ".join("1" if age_s >= 300 else "stale" for age_s in ages_s),
    )


def test_stuck_alert_fires_if_a_rate_is_too_low_for_messages_that_come_in_bursts(tmp_path: Path) -> None:
    series = {
        **rate_limited("every 15 minutes", dict.fromkeys(range(0, 181, 15), 300)),
        **rate_limited("hourly", dict.fromkeys(range(0, 181, 60), 900)),
        **rate_limited("every two hours", {0: 2_400, 120: 2_400}),
        # The twins.
        **rate_limited("hourly, done in time", {0: 400, 60: 500, 120: 590}),
        **rate_limited("newsletter after an idle hour", {70: 5_000}),
        **rate_limited("newsletter beside other mail", dict.fromkeys(range(181), 3) | {30: 5_000}),
    }
    incidents = firing(STUCK, "every 15 minutes", "hourly", "every two hours")
    assert_alerts(tmp_path, series, 60, {"140m": incidents, "until 180m": incidents}, {STUCK})


def test_paused_topic_alert_needs_two_hours_and_a_refusal(tmp_path: Path) -> None:
    """Another node than the owner refuses the messages. Each pause begins after three minutes."""
    lasting = "_x3 1x240"
    series = {
        **series_of("forgotten", paused_publish=lasting),
        **series_of("forgotten", "n2", refused_by_pause=lasting),
        **series_of("moves", paused_publish="_x3 1x60 stale", refused_by_pause=lasting),
        **series_of("moves", "n2", paused_publish="_x66 1x180"),
        **series_of("resumed", paused_publish="_x3 1x140 stale", refused_by_pause="_x3 1x145 stale"),
        **series_of("daily publish", paused_publish=lasting, refused_by_pause="_x200 1x4 stale"),
        # The twins.
        **series_of("an hour", paused_publish="_x3 1x60 stale", refused_by_pause="_x3 1x65 stale"),
        **series_of("an hour twice", paused_publish="_x3 1x60 stale _x20 1x60 stale", refused_by_pause=lasting),
        **series_of("moved away", paused_publish=lasting, refused_by_pause="_x3 1x20 stale"),
        **series_of("only deliveries", paused_consume=lasting),
    }
    forgotten = firing(PAUSED, "forgotten", "moves")
    expected = {
        "until 123m": set(),
        "128m": forgotten | firing(PAUSED, "resumed"),
        "147m": forgotten,
        "until 240m": forgotten | firing(PAUSED, "resumed", "daily publish"),
    }
    assert_alerts(tmp_path, series, 60, expected, {PAUSED})


def test_paused_dead_letter_topic_gets_a_ticket_instead_of_a_page(tmp_path: Path) -> None:
    age = "0+60x20"
    series = {
        **series_of("paused", ready_age_seconds=age, moved_letters="1x20", paused_consume="1x12 stale 1x6"),
        **series_of("unpaused", ready_age_seconds=age, moved_letters="1x20"),
        **series_of("only publishing paused", ready_age_seconds=age, moved_letters="1x20", paused_publish="1x20"),
        **series_of("no letters", ready_age_seconds=age, paused_consume="1x20"),
        **series_of("retry topic with a worker", ready_age_seconds="2x20", moved_letters="1x20"),
    }
    alerts = firing(LETTERS, "paused") | firing(STUCK, "unpaused", "only publishing paused", "no letters")
    assert_alerts(tmp_path, series, 60, {"13m": alerts, "until 20m": alerts}, {STUCK, LETTERS})


@pytest.mark.parametrize(
    ("alert", "topic"), [(LOSES, "samples"), (PAUSED, "billing"), (STUCK, "reports"), (NO_WORKER, "reports")]
)
def test_matcher_from_the_runbook_leaves_one_topic_out(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, alert: str, topic: str
) -> None:
    ((selector, metric),) = re.findall(r"`((\w+)\{topic!=.*?\})`", page("docs/operate/runbook.md").section(alert))
    (rule,) = (rule for rule in ALERTS if rule["alert"] == alert)
    monkeypatch.setitem(rule, "expr", rule["expr"].replace(metric, selector))
    values = {"dropped_total": "0+5x130", "attended": "0x130", "paused_publish": "1x130", "refused_by_pause": "1x130"}
    values |= {"ready_age_seconds": "0+60x130", "without_worker": "1x130"}
    series = series_of(topic, "n1", **values) | series_of("other", "n1", **values)
    assert_alerts(tmp_path, series, 60, {"until 130m": firing(alert, "other")}, {alert})


@pytest.mark.parametrize(
    ("hidden", "fires_at"),
    [
        pytest.param("_x1800 1x1800", {"31h", "53h"}, id="a release without pseudonyms is upgraded"),
        pytest.param("0x1799 1x1800", {"31h", "53h"}, id="the key is replaced"),
        pytest.param("0x1799 1x59 stale 1x1739", {"31h", "53h"}, id="a scrape fails"),
        pytest.param("0x1799 1x119 0x1680", {"31h"}, id="the key gets its scopes back"),
        pytest.param("1x3600", set(), id="there were always pseudonyms"),
        pytest.param("_x1800 0x1800", set(), id="the key got its scopes before the upgrade"),
    ],
)
def test_names_hidden_fires_for_a_day_after_pseudonyms_replace_names(
    tmp_path: Path, hidden: str, fires_at: set[str]
) -> None:
    alert = "SimpulNamesHidden"
    series = {"simpul_store_up": "1x3600", "simpul_names_hidden": hidden}
    expected = {time: firing(alert, "") if time in fires_at else set() for time in ("1h", "25h", "31h", "53h", "55h")}
    assert_alerts(tmp_path, series, 60, expected, {alert})


def test_jobs_that_await_a_deploy_raise_their_alert_but_a_rolling_deploy_does_not(tmp_path: Path) -> None:
    alert = "SimpulJobsAwaitDeploy"
    runs = {"forgotten": "1+1x40", "with gaps": "1+1x9 _ _ 13+1x30", "rolling deploy": "0+30x9 270x30", "none": "0x40"}
    series = {f'simpul_task_misfits_total{{topic="{topic}"}}': values for topic, values in runs.items()}
    incidents = firing(alert, "forgotten", "with gaps")
    assert_alerts(tmp_path, series, 60, {"until 15m": set(), "until 40m": incidents, "20m": incidents}, {alert})
