"""The alerts on lost messages, blocked keys, pauses and moved letters, with series that promtool generates.

A series has a value for every minute. test_topic_incidents.py has the twins that the nodes' metrics decide.
"""

import re
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.observability.alert_rules import ALERTS, assert_alerts

pytestmark = pytest.mark.slow

LOSES, BLOCKED, PAUSED = "SimpulTopicLosesMessages", "SimpulKeyBlocked", "SimpulTopicPaused"
STUCK, LETTERS = "SimpulTopicStuck", "SimpulDeadLetters"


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


@pytest.mark.parametrize(("alert", "topic"), [(LOSES, "samples"), (PAUSED, "billing")])
def test_matcher_from_the_runbook_leaves_one_topic_out(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, alert: str, topic: str
) -> None:
    ((selector, metric),) = re.findall(r"`((\w+)\{topic!=.*?\})`", page("docs/operate/runbook.md").section(alert))
    (rule,) = (rule for rule in ALERTS if rule["alert"] == alert)
    monkeypatch.setitem(rule, "expr", rule["expr"].replace(metric, selector))
    values = {"dropped_total": "0+5x130", "attended": "0x130", "paused_publish": "1x130", "refused_by_pause": "1x130"}
    series = series_of(topic, "n1", **values) | series_of("other", "n1", **values)
    assert_alerts(tmp_path, series, 60, {"until 130m": firing(alert, "other")}, {alert})
