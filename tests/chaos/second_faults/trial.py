"""Runs one scenario in namespaces of its own, and judges it."""

import json
import logging
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from tests.chaos.replication import wait_until_replicated
from tests.chaos.second_faults import network
from tests.chaos.second_faults.deployment import NODES, Deployment
from tests.chaos.second_faults.scenarios import Scenario, scenario_of
from tests.chaos.second_faults.steps import STAGE_S_MAX, Step
from tests.chaos.second_faults.verdict import judge
from tests.chaos.second_faults.workload import Workload
from tests.harness.clients.counting_client import CountingClient
from tests.harness.clients.traffic import consume_all
from tests.harness.support import DEFAULT_FLAVOUR, ROOT, wait_until

log = logging.getLogger("trial")


class Result(NamedTuple):
    violations: list[str]
    granted_after_s: float = 0
    """From the end of the last step to the first grant of a free lock."""
    locks_lost: int = 0
    acknowledged: int = 0
    publishes_lost: int = 0
    is_loss_reported: bool = False
    combined_requests: int = 0


def why_unavailable() -> str:
    """Why this machine cannot run a scenario; empty if it can."""
    if reason := network.why_unavailable():
        return f"failovers with a second fault need Linux namespaces: {reason}"
    if not shutil.which("node") or not (ROOT / "client" / "js" / "dist").is_dir():
        return "failovers with a second fault need the TypeScript client: install Node, and run `make js`"
    return ""


def run(name: str, folder: Path, flavour: str = DEFAULT_FLAVOUR, release: str = "") -> Result:
    """`folder` gets the logs. With a `release`, the nodes are those of that commit."""
    command = [*network.ISOLATED, sys.executable, "-m", __name__, name, str(folder), flavour, release]
    trial_log = folder / "trial.log"
    with trial_log.open("w") as errors:
        ended = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=errors, check=False)
    if ended.returncode:
        return Result([f"the run did not finish: {trial_log.read_text()[-600:]}"])
    return Result(*json.loads(ended.stdout))


def _run_steps(steps: Iterable[Step], site: Deployment) -> None:
    for step in steps:
        log.info("%s", step)
        step(site)


def _combining_violations(calls: str, client: CountingClient, scenario: Scenario, site: Deployment) -> list[str]:
    if scenario.setup.is_cluster and client.combined_sent:
        return [f"{calls} were combined on a Redis Cluster"]
    if site.combines_calls and not client.combined_stored:
        return [f"no {calls} were combined"]
    return []


def _run_here(scenario: Scenario, site: Deployment, workload: Workload) -> Result:
    try:
        workload.wait_for_progress("traffic")
        before_fault, may_be_lost = workload.completed_calls(), set[str]()
        if scenario.known_loss:
            wait_until_replicated(site.servers["primary"].info, scenario.setup.replicas)
        workload.http_errors.clear()
        _run_steps(scenario.steps, site)
        ended_s = time.monotonic()
        if scenario.serves_before_repair or scenario.fails_no_request:
            workload.wait_for_progress("service during the fault")
        http_errors = set(workload.http_errors)
        log.info("repair")
        site.repair()
        wait_until(lambda: _has_settled(site), "all nodes to use one primary", STAGE_S_MAX)
        workload.wait_for_progress("service after the repair")
        if scenario.known_loss:
            may_be_lost = workload.completed_calls() - before_fault
            workload.wait_for_progress("calls that the loss cannot undo")
    finally:
        workload.stop()

    node = site.nodes["follower1"]
    publishes = judge(workload.publishes, consume_all(node, "numbers"))
    puts = judge(workload.puts.outcomes, workload.stored_puts(may_be_lost))
    violations = [
        *publishes.violations("publishes", may_be_lost),
        *judge(workload.increments, workload.counted()).violations("increments", may_be_lost),
        *puts.violations("puts", may_be_lost),
        *judge(workload.rate_limits.outcomes, workload.counted_rate_limits()).violations("rate limits", may_be_lost),
        *judge(workload.jobs, workload.finished_jobs()).violations("jobs", may_be_lost),
    ]
    is_reported = bool(node.get("/readyz").json.get("data_losses"))
    tokens = [token for _, token in workload.grants]
    if tokens != sorted(set(tokens)):
        violations.append("fencing tokens did not rise")
    if scenario.fails_no_request and http_errors:
        violations.append(f"requests failed with {', '.join(sorted(http_errors))}")
    if scenario.known_loss and not publishes.lost:
        violations.append("the known loss did not occur")
    if publishes.lost and not is_reported:
        violations.append("the status does not report the loss")
    writer = workload.puts.client
    violations += _combining_violations("puts", writer, scenario, site)
    violations += _combining_violations("rate limits", workload.rate_limits.client, scenario, site)
    violations += [f"{name} had two holders" for name in workload.locks.held_twice]
    locks_lost = workload.lost_locks()
    if scenario.keeps_locks and locks_lost:
        violations.append(f"{locks_lost} held locks were lost")
    if scenario.avoids_quarantine and site.had_quarantine():
        violations.append("there was a quarantine")
    # A grant that was in flight at the last step does not count.
    granted_s = [at_s for at_s, _ in workload.grants if at_s > ended_s][1]
    return Result(
        violations,
        granted_s - ended_s,
        locks_lost,
        publishes.acknowledged,
        len(publishes.lost),
        is_reported,
        writer.combined_sent,
    )


def _has_settled(site: Deployment) -> bool:
    primary = site.sole_primary()
    if primary is None:
        return False
    site.move_address(primary)
    return all(primary.address in site.accepted(node) for node in NODES)


def _main(name: str, folder: str, flavour: str, release: str) -> None:
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(name)s %(message)s")
    scenario = scenario_of(name)
    site = Deployment(Path(folder), scenario.setup, flavour, release)
    _run_steps(scenario.steps_before_traffic, site)
    print(json.dumps(_run_here(scenario, site, Workload(site, Path(folder)))))


if __name__ == "__main__":
    _main(*sys.argv[1:])
