"""What the dashboard shows for given metrics. promtool evaluates its queries, and the thresholds give the colours."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.harness.support import ROOT

DASHBOARD = json.loads((ROOT / "docker/observability/dashboard.json").read_text())
PANELS = {panel["title"]: panel for panel in DASHBOARD["panels"]}
TILES = [title for title, panel in PANELS.items() if panel["type"] == "stat"]
DATA_LOST = "Data lost within an hour"


def assert_result(folder: Path, title: str, series: dict[str, str], expected: dict[str, float]) -> None:
    """Compares a panel's values by labels after ten minutes. `series` has a value for every minute."""
    if not shutil.which("promtool"):
        pytest.skip("no promtool on this machine (Debian: apt-get install prometheus)")
    (target,) = PANELS[title]["targets"]
    query = target["expr"].replace("$__rate_interval", "4m").replace("$__range", "10m")
    samples = [{"labels": labels, "value": value} for labels, value in expected.items()]
    test = {
        "interval": "1m",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "promql_expr_test": [{"expr": f"round({query}, 0.01)", "eval_time": "10m", "exp_samples": samples}],
    }
    (folder / "test.yml").write_text(yaml.safe_dump({"tests": [test]}))
    subprocess.run(["promtool", "test", "rules", folder / "test.yml"], check=True)


def colour_of(title: str, value: float | None) -> str:
    """Grafana takes the last threshold that the value reaches, and the base colour without a value."""
    base, *steps = PANELS[title]["fieldConfig"]["defaults"]["thresholds"]["steps"]
    reached = [step for step in steps if value is not None and value >= step["value"]]
    return [base, *reached][-1]["color"]


@pytest.mark.parametrize(
    ("title", "metrics", "value", "colour"),
    [
        ("Nodes up", {"up": [1]}, 1, "green"),
        ("Nodes up", {"up": [1, 1, 1], "simpul_voter_unreachable": [0, 0, 0]}, 1, "green"),
        ("Nodes up", {"up": [1, 1, 1, 1, 0]}, 0.8, "red"),
        ("Nodes up", {"up": [0, 0, 0]}, 0, "red"),
        pytest.param("Nodes up", {"up": [1, 1], "simpul_voter_unreachable": [0, 0, 1]}, 0.67, "red", id="deleted pod"),
        ("Nodes with Redis", {"up": [1, 1], "simpul_store_up": [1, 1]}, 1, "green"),
        ("Nodes with Redis", {"up": [1, 1], "simpul_store_up": [1, 0]}, 0.5, "red"),
        ("Nodes with Redis", {"up": [0, 0]}, 0, "red"),
        ("Nodes with a leader", {"up": [1, 1], "simpul_raft_has_leader": [1, 1]}, 1, "green"),
        ("Nodes with a leader", {"up": [1, 0], "simpul_raft_has_leader": [0]}, 0, "red"),
        ("Lock quarantine left", {"simpul_quarantine_left_seconds": [0, 0], "simpul_raft_role": [0, 3]}, 0, "green"),
        ("Lock quarantine left", {"simpul_quarantine_left_seconds": [0, 0.2], "simpul_raft_role": [0, 3]}, 1, "red"),
        ("Lock quarantine left", {"simpul_quarantine_left_seconds": [0], "simpul_raft_role": [0]}, None, "text"),
        ("Dead letters", {"simpul_topics_counted": [1, 1]}, 0, "green"),
        ("Dead letters", {"simpul_topics_counted": [1, 0], "simpul_topic_dead_letters": [2]}, 2, "red"),
        ("Dead letters", {"simpul_topics_counted": [1, 0], "simpul_topic_dead_letters": [0]}, None, "text"),
        (DATA_LOST, {"simpul_recent_generations": [0], "simpul_recent_data_losses": [0]}, 0, "green"),
        (DATA_LOST, {"simpul_recent_generations": [3], "simpul_recent_data_losses": [0]}, 1, "yellow"),
        (DATA_LOST, {"simpul_recent_generations": [0, 1], "simpul_recent_data_losses": [0, 1]}, 2, "red"),
        *[(title, {}, None, "text") for title in TILES],
    ],
)
def test_health_tile_has_the_colour_of_the_cluster_state(
    tmp_path: Path, title: str, metrics: dict[str, list[float]], value: float | None, colour: str
) -> None:
    series = {
        f'{name}{{job="simpul",instance="n{number}",peer="n{number}"}}': f"{sample}x10"
        for name, samples in metrics.items()
        for number, sample in enumerate(samples)
    }
    assert colour_of(title, value) == colour
    assert_result(tmp_path, title, series, {} if value is None else {"{}": value})


@pytest.mark.parametrize(
    ("title", "metric"), [("Nodes with Redis", "simpul_store_up"), ("Nodes with a leader", "simpul_raft_has_leader")]
)
def test_node_tile_works_with_another_scrape_job_name(tmp_path: Path, title: str, metric: str) -> None:
    series = {f'{metric}{{job="pods",instance="n{value}"}}': f"{value}x10" for value in (0, 1)}
    assert_result(tmp_path, title, series, {"{}": 0.5})


@pytest.mark.parametrize("title", TILES)
def test_health_tile_uses_an_instant_query(title: str) -> None:
    """With a range query, a tile keeps its last value for hours after the metrics have stopped."""
    (target,) = PANELS[title]["targets"]
    assert (target["instant"], target["range"]) == (True, False)


def test_near_cache_hit_ratio_counts_all_reads(tmp_path: Path) -> None:
    reads = {"local": 10, "unchanged": 20, "redis": 30, "none": 40}
    series = {f'simpul_cache_reads_total{{source="{source}"}}': f"0+{count}x10" for source, count in reads.items()}
    assert_result(tmp_path, "Near cache hit ratio", series, {"{}": 0.1})


def test_cache_hit_ratio_counts_values_from_every_source(tmp_path: Path) -> None:
    reads = {"local": 0, "unchanged": 20, "redis": 40, "none": 40}
    series = {f'simpul_cache_reads_total{{source="{source}"}}': f"0+{count}x10" for source, count in reads.items()}
    assert_result(tmp_path, "Cache hit ratio", series, {"{}": 0.6})


def test_dead_letters_tile_adds_moved_letters_unless_a_worker_retries_them(tmp_path: Path) -> None:
    series = {'simpul_topic_paused{topic="paused",what="consume"}': "1x10"}
    for topic, letters, age_s in (("paused", 1, 5), ("forgotten", 10, 301), ("retried", 100, 5)):
        series[f'simpul_topic_dead_letters{{topic="{topic}"}}'] = "0x10"
        series[f'simpul_topic_moved_letters{{topic="{topic}"}}'] = f"{letters}x10"
        series[f'simpul_topic_ready_age_seconds{{topic="{topic}"}}'] = f"{age_s}x10"
    assert_result(tmp_path, "Dead letters", series, {"{}": 11})


def test_share_of_failed_runs_counts_suspended_runs_and_needs_no_run_times(tmp_path: Path) -> None:
    series = {}
    for task, runs in (("durable", 10), ("untimed", 0)):
        series[f'simpul_task_attempts_total{{task="{task}",outcome="failed"}}'] = "0+3x10"
        series[f'simpul_task_attempts_total{{task="{task}",outcome="done"}}'] = "0+1x10"
        series[f'simpul_task_run_seconds_count{{task="{task}"}}'] = f"0+{runs}x10"
    assert_result(tmp_path, "Share of failed runs", series, {'{task="durable"}': 0.3, '{task="untimed"}': 0.75})


@pytest.mark.parametrize(("endpoints", "shown"), [(9, [4, 5, 6, 7, 8]), (3, [1, 2])])
def test_latency_panel_shows_the_five_busiest_endpoints_and_no_idle_one(
    tmp_path: Path, endpoints: int, shown: list[int]
) -> None:
    series = {}
    for rate in range(endpoints):
        series[f'simpul_request_seconds_count{{endpoint="/{rate}"}}'] = f"0+{rate}x10"
        for bound in ("1", "+Inf"):
            series[f'simpul_request_seconds_bucket{{endpoint="/{rate}",le="{bound}"}}'] = f"0+{rate}x10"
    assert_result(tmp_path, "Request latency (p99)", series, {f'{{endpoint="/{rate}"}}': 0.99 for rate in shown})
