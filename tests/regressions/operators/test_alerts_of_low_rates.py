"""A topic whose rate is too low keeps paging, also if its backlog has stopped growing because messages are removed."""

from pathlib import Path

import pytest
import yaml

from tests.harness.nodes.releases import Release
from tests.harness.support import ROOT
from tests.observability.alert_rules import assert_alerts
from tests.regressions.features import since

pytestmark = [pytest.mark.slow, since("0.16.0", "these alert rules")]

STUCK = "SimpulTopicStuck"


def test_rate_that_makes_messages_expire_or_be_dropped_keeps_paging(release: Release | None, tmp_path: Path) -> None:
    rules_file = (release.tree if release else ROOT) / "docker/observability/alerts.yml"
    (group,) = yaml.safe_load(rules_file.read_text())["groups"]
    full_after_ten_minutes = {
        "messages": "0+9x9 90x80",
        "ready_age_seconds": "0+42x9 420x80",
        "held_by_rate": "_x8 1x82",
    }
    losses = {
        "retention": {"expired_total": "0x9 0+8x80"},
        "drop_oldest": {"dropped_total": "0x9 0+8x80"},
        "drops every half hour": {"dropped_total": "0x9 50x29 100x29 150x20"},
    }
    series = {
        f'simpul_topic_{metric}{{topic="{topic}"}}': values
        for topic, lost in losses.items()
        for metric, values in (full_after_ten_minutes | lost).items()
    }
    pages = {(STUCK, topic) for topic in losses}
    expected = dict.fromkeys(("20m", "35m", "60m", "90m"), pages)
    assert_alerts(tmp_path, series, 60, expected, {STUCK}, all_rules=group["rules"])
