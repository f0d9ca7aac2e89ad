"""One table of faults and errors for blocking Python, async Python and TypeScript. All play each row at once."""

import signal
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.harness.clients.leases import expire_deliveries
from tests.harness.network.loopback import require_address
from tests.harness.network.scripted_server import response
from tests.harness.nodes.raft_cluster import kill
from tests.harness.support import (
    DEADLINE_S,
    NodeProcess,
    RedisServer,
    redis_server,
    shared_cluster,
    wait_until,
    wait_until_serving,
)
from tests.typescript import error_scenarios, rule_scenarios
from tests.typescript.package import built
from tests.typescript.programs import COMMANDS
from tests.typescript.stage import LONG_MS, RENEWAL_DUE_MS, UNSAFE_MS, Stage


def a_request_whose_response_is_lost_is_repeated_and_executed_once(stage: Stage) -> None:
    paths = {"/cache/increment", "/lock/acquire", "/lock/release", "/queue/publish", "/queue/consume", "/queue/ack"}
    stage.ways.drop_response_to |= paths
    client = stage.start()
    assert client.do("increment", stage.name) == 1

    client.send("hold", stage.name, LONG_MS)
    assert [client.expect("held")] == [holder["token"] for holder in stage.lock()["holders"]]
    client.send("open", stage.name)
    assert client.expect("hold") is None
    assert not stage.lock()["holders"]

    job = client.do("enqueue", stage.name, None, ["return", 7], {})
    assert stage.topic()["ready"] == 1
    client.send("work", stage.name, LONG_MS)
    assert client.do("result", stage.name, job) == 7
    assert client.events["began"] == [[job, 1]]
    for path in paths:
        stage.wait_for_requests(path, 2)


def a_lock_and_a_job_are_renewed_after_the_death_of_their_node(stage: Stage) -> None:
    stage.publish("j", "wait")
    client = stage.start()
    client.do("increment", stage.name)
    client.send("work", stage.name, LONG_MS)
    client.send("hold", stage.name, LONG_MS)
    token, _ = client.expect("held"), client.expect("began")
    lease_end = stage.lease_end(stage.name)
    wait_until(lambda: stage.job("j").get("progress"), "the extension that carries its progress")
    stage.once_for_all(lambda: kill(stage.first))
    delivered = stage.job("j")
    client.do("advance", RENEWAL_DUE_MS)
    stage.wait_for_extension("j", delivered)
    stage.wait_for_renewal(stage.name, lease_end)
    assert [holder["token"] for holder in stage.lock()["holders"]] == [token]
    client.send("open", stage.name)
    client.send("open", "j")
    assert client.expect("hold") is None
    assert stage.end_of("j") == ("done", 1)


def a_node_that_hangs_costs_no_lock_and_no_wait_for_one(stage: Stage) -> None:
    before = {"resource": stage.name, "owner": "before"}
    stage.other.ok("/lock/acquire", **before, ttl_ms=LONG_MS)
    client = stage.start()
    client.send("hold", kept := f"{stage.name}-kept", LONG_MS)
    client.expect("held")
    lease_end = stage.lease_end(kept)
    client.send("hold", stage.name, LONG_MS)
    wait_until(lambda: stage.lock()["waiters"], "the client to wait")
    stage.once_for_all(lambda: stage.first.signal(signal.SIGSTOP))
    client.do("advance", RENEWAL_DUE_MS)
    stage.other.ok("/lock/release", **before)
    stage.wait_for_renewal(kept, lease_end)
    assert [client.expect("held")] == [holder["token"] for holder in stage.lock()["holders"]]
    client.send("open", kept)
    assert client.expect("hold") is None


def a_request_outlasts_a_redis_that_is_away_and_is_executed_once(stage: Stage) -> None:
    client = stage.start()
    assert client.do("increment", stage.name) == 1
    stage.once_for_all(stage.redis.pause)
    client.send("increment", stage.name)
    stage.wait_for_requests("/cache/increment", 3)
    stage.once_for_all(stage.redis.resume)
    assert client.expect("increment") == 2
    assert client.do("increment", stage.name) == 3


def a_holder_that_cannot_renew_stops_before_its_lease_ends(stage: Stage) -> None:
    client = stage.start()
    client.send("hold", stage.name, LONG_MS)
    token = client.expect("held")
    stage.ways.is_cut = True
    client.do("advance", RENEWAL_DUE_MS)
    stage.wait_for_requests("/lock/renew", 1)
    client.do("advance", UNSAFE_MS - RENEWAL_DUE_MS)
    assert client.expect("hold") == {"error": "lock_lost"}
    assert [holder["token"] for holder in stage.lock()["holders"]] == [token]


def a_holder_whose_lock_is_taken_away_stops(stage: Stage) -> None:
    client = stage.start()
    client.send("hold", stage.name, LONG_MS)
    client.expect("held")
    stage.other.ok("/lock/force-release", resource=stage.name, reason="it hangs")
    client.do("advance", RENEWAL_DUE_MS)
    assert client.expect("hold") == {"error": "lock_lost"}, "it believes the first refusal: no second renewal is due"


def the_job_of_a_killed_worker_runs_again(stage: Stage) -> None:
    stage.publish("j", "wait")
    killed = stage.worker()
    assert killed.expect("began") == ["j", 1]
    wait_until(lambda: stage.job("j").get("progress"), "the extension that carries its progress")
    killed.process.kill()
    expire_deliveries(stage.redis, stage.name, LONG_MS / 1000)
    assert stage.worker().expect("began") == ["j", 2]


def a_stopped_worker_finishes_its_job_and_begins_no_other(stage: Stage) -> None:
    stage.publish("j", "wait")
    stage.publish("next", "return")
    worker = stage.worker()
    worker.expect("began")
    assert [listed["pid"] for listed in wait_until(stage.workers, "its heartbeat")] == [worker.process.pid]
    worker.process.terminate()
    worker.do("increment", stage.name)  # by then it has handled the signal
    worker.do("open", "j")
    worker.expect("work")
    worker.process.stdin.close()
    assert worker.process.wait(DEADLINE_S) == 0
    assert (stage.job("j")["state"], stage.job("next")["state"], stage.workers()) == ("done", "ready", [])
    assert not stage.job("next").get("attempts")


def a_job_that_fails_is_tried_again_after_a_pause_and_a_rejected_one_is_not(stage: Stage) -> None:
    stage.publish("fails", "fail")
    stage.publish("rejected", "reject")
    worker = stage.worker()
    assert worker.do("result", stage.name, "rejected") == {"error": "job_failed"}
    assert stage.job("rejected")["reason"] == "never"
    assert stage.end_of("fails") == ("done", 2)
    assert stage.job("fails")["delivered_ms"] - stage.job("fails")["message"]["ts"] * 1000 >= 800
    assert stage.topic()["errors"][-1]["error"].endswith("Error: not yet")


def another_client_enqueues_follows_and_cancels_jobs(stage: Stage) -> None:
    worker, caller = (
        stage.worker(),
        stage.start({"node": "async", "async": "blocking", "blocking": "node"}[stage.language]),
    )
    value = {"text": "é😀", "list": [1.5, None, True]}
    for args, kwargs in ((["return", value], {}), (["by keyword"], {"value": value})):
        assert caller.do("result", stage.name, caller.do("enqueue", stage.name, None, args, kwargs)) == value
    assert caller.do("result", stage.name, caller.do("enqueue", stage.name, None, ["tenant"], {})) == stage.name
    caller.do("enqueue", stage.name, "j", ["wait"], {})
    wait_until(lambda: stage.job("j").get("progress") == "waiting", "its progress")
    assert caller.do("cancel", stage.name, "j") is True
    assert caller.do("result", stage.name, "j") == {"error": "job_cancelled"}
    assert len(worker.events["began"]) == 4


def concurrent_publishes_share_requests_and_keep_their_order(stage: Stage) -> None:
    assert stage.start().do("burst", stage.name, 2500) is None
    assert stage.ways.requests.count("/queue/publish") < 10
    batches = [stage.other.ok("/queue/consume", topic=stage.name, max=1000)["messages"] for _ in range(3)]
    assert [delivery["message"]["data"] for batch in batches for delivery in batch] == list(range(2500))


def prefetched_jobs_are_requeued_behind_a_long_one_and_not_charged_an_attempt(stage: Stage) -> None:
    quick = [{"data": {"task": "act", "args": ["return"]}}]
    stage.other.ok("/queue/publish", topic=stage.name, messages=quick * 200)
    stage.publish("j", "wait")
    stage.other.ok("/queue/publish", topic=stage.name, messages=quick * 20)
    worker = stage.worker()
    wait_until(lambda: ["j", 1] in worker.events["began"], "the long job")
    wait_until(lambda: stage.topic()["inflight"] == 1, "the others to be requeued")
    assert stage.ways.requests.count("/queue/consume") + stage.ways.requests.count("/queue/ack") < 200
    rest = []

    def has_all_others() -> bool:
        """The worker may prefetch them only now, and then requeues them a second later."""
        rest.extend(stage.other.ok("/queue/consume", topic=stage.name, max=100)["messages"])
        return len(rest) + len(worker.events["began"]) >= 221

    wait_until(has_all_others, "the jobs behind the long one")
    # After a stall, the worker may have requeued the long job once, and run some of those behind it first.
    assert [delivery["attempt"] for delivery in rest] == [1] * (221 - len(worker.events["began"]))


def jobs_keep_their_order_if_a_long_one_ends_during_the_requeue_of_those_behind_it(stage: Stage) -> None:
    is_sent, may_arrive = threading.Event(), threading.Event()

    def delay_requeue_behind_long_job(data: bytes) -> bytes:
        if data.startswith(b"POST /queue/undeliver") and ["j", 1] in worker.events["began"]:
            is_sent.set()
            may_arrive.wait(0.2)  # a worker waits only a second for its requeue
        return data

    before, after = [f"before {number}" for number in range(100)], [f"after {number}" for number in range(300)]
    quick = {"task": "act", "args": ["return"]}
    stage.other.ok("/queue/publish", topic=stage.name, messages=[{"id": job, "data": quick} for job in before])
    stage.publish("j", "wait")
    stage.other.ok("/queue/publish", topic=stage.name, messages=[{"id": job, "data": quick} for job in after])
    worker = stage.start()
    stage.ways.rewrite = delay_requeue_behind_long_job
    worker.send("work", stage.name, LONG_MS, 1)
    wait_until(lambda: ["j", 1] in worker.events["began"], "the long job")
    # On a busy machine, the worker may have prefetched nothing.
    wait_until(lambda: is_sent.is_set() or stage.topic()["inflight"] == 1, "the requeue")
    worker.send("open", "j")
    assert stage.end_of("j") == ("done", 1)
    may_arrive.set()
    wait_until(lambda: len(worker.events["began"]) == 401, "all jobs")
    assert [job for job, _attempt in worker.events["began"]] == [*before, "j", *after]


def a_last_attempt_that_waits_for_a_long_job_does_not_lapse(stage: Stage) -> None:
    stage.other.ok("/queue/settings", topic=stage.name, max_deliveries=2)
    stage.publish("last", "return")
    stage.other.ok("/queue/consume", topic=stage.name, visibility_ms=50)
    wait_until(lambda: stage.job("last")["state"] == "ready", "its first delivery to lapse")
    stage.publish("j", "wait", priority=9)
    worker = stage.worker(concurrency=2)
    assert worker.expect("began") == ["j", 1]
    wait_until(lambda: stage.job("last").get("until_ms"), "its last delivery")
    delivered = stage.job("last")
    worker.do("advance", RENEWAL_DUE_MS)
    stage.wait_for_extension("last", delivered)
    assert (stage.job("last")["state"], worker.events["began"]) == ("inflight", [])
    worker.send("open", "j")
    assert stage.end_of("last") == ("done", 2)


def an_unknown_task_waits_without_using_an_attempt(stage: Stage) -> None:
    stage.other.ok("/queue/settings", topic=stage.name, max_deliveries=1)
    stage.publish("j", task="added_by_a_deploy")
    stage.worker()
    wait_until(lambda: stage.job("j").get("error"), "its first delivery")
    assert stage.job("j")["state"] != "dead"
    assert "unknown task added_by_a_deploy" in stage.job("j")["error"]


def a_value_is_computed_if_it_is_too_large_or_no_node_responds(stage: Stage) -> None:
    assert stage.start().do("cached", stage.name, 2**20) == 2**20
    stage.ways.close()
    assert stage.start().do("cached", stage.name, 7) == 7


def settings_and_schedules_are_declared_again_after_redis_was_emptied(stage: Stage) -> None:
    program = stage.start()
    program.do("configure", stage.name, {"max_deliveries": 2, "max_length": 9})
    program.do("configure", stage.name, {"max_deliveries": 3})
    program.do("schedule", stage.name)
    with stage.redis.client() as redis:
        stage.once_for_all(redis.flushall)
    wait_until(lambda: stage.other.get(f"/schedules?topic={stage.name}").json.get("schedules"), "the schedule")

    def are_settings_restored() -> bool:
        settings = stage.other.get(f"/queue/{stage.name}").json.get("settings", {})
        return (settings.get("max_deliveries"), settings.get("max_length")) == (3, 9)

    wait_until(are_settings_restored, "the settings")


def the_next_address_of_a_host_name_is_used_if_the_first_hangs_or_is_unavailable(stage: Stage) -> None:
    unavailable = response(b'{"code":"store_unavailable","retry":"later"}', status="503 Service Unavailable")
    pages = [response(b"<html></html>", status=status) for status in ("502 Bad Gateway", "504 Gateway Timeout")]
    for count, first_response in enumerate((unavailable, *pages, b""), 1):
        stage.use_one_host_name()
        stage.ways.first_response = first_response
        assert stage.start().do("increment", stage.name) == count


def a_release_with_an_unknown_outcome_is_repeated_by_the_next_call(stage: Stage) -> None:
    client = stage.start()
    for was_executed in (False, True):
        client.do("acquire", stage.name, LONG_MS)
        client.do("timeout", 100)
        stage.ways.is_cut = True
        releases = stage.ways.requests.count("/lock/release")
        assert client.do("release", stage.name) is None
        stage.wait_for_requests("/lock/release", releases + 1)
        if was_executed:
            stage.other.ok("/lock/release", resource=stage.name, owner="driver")
        stage.ways.is_cut = False
        client.do("timeout", 60_000)
        assert client.do("release", stage.name) is None
        assert not stage.lock()["holders"]


def computed_values_are_stored_before_the_reads_of_a_burst_have_ended(stage: Stage) -> None:
    assert stage.start().do("cached burst", stage.name, 400) is None
    assert stage.ways.requests.index("/cache/put") < 390, "behind all reads, it would be among the last four"
    assert stage.ways.requests.count("/cache/put") >= 400


def ten_times_the_concurrent_children_cost_at_most_fifteen_times_the_bytes(stage: Stage) -> None:
    """It counts only their own requests. How often the parent runs and reads its journal depends on timing."""
    stage.worker()
    sizes = []
    for count in (10, 100):
        stage.publish(f"of {count}", "children", ["return"] * count)
        assert stage.end_of(f"of {count}") == ("done", 1)
        sizes.append(stage.ways.sent_bytes.pop("/queue/children"))
    assert sizes[1] <= 15 * sizes[0]


def a_parent_of_concurrent_failed_children_can_be_redriven(stage: Stage) -> None:
    worker = stage.worker()
    stage.publish("parent", "children", ["reject", "reject", "return"])
    assert stage.end_of("parent") == ("dead", 1)
    worker.process.kill()
    assert stage.other.ok("/queue/redrive", topic=stage.name, ids=["parent"])["redriven"] == 1


SCENARIOS = (
    *error_scenarios.SCENARIOS,
    *rule_scenarios.SCENARIOS,
    the_next_address_of_a_host_name_is_used_if_the_first_hangs_or_is_unavailable,
    a_release_with_an_unknown_outcome_is_repeated_by_the_next_call,
    computed_values_are_stored_before_the_reads_of_a_burst_have_ended,
    ten_times_the_concurrent_children_cost_at_most_fifteen_times_the_bytes,
    a_parent_of_concurrent_failed_children_can_be_redriven,
    a_request_whose_response_is_lost_is_repeated_and_executed_once,
    another_client_enqueues_follows_and_cancels_jobs,
    concurrent_publishes_share_requests_and_keep_their_order,
    a_holder_that_cannot_renew_stops_before_its_lease_ends,
    a_holder_whose_lock_is_taken_away_stops,
    the_job_of_a_killed_worker_runs_again,
    a_stopped_worker_finishes_its_job_and_begins_no_other,
    a_job_that_fails_is_tried_again_after_a_pause_and_a_rejected_one_is_not,
    prefetched_jobs_are_requeued_behind_a_long_one_and_not_charged_an_attempt,
    # It needs a machine that does not stall for a second.
    pytest.param(
        jobs_keep_their_order_if_a_long_one_ends_during_the_requeue_of_those_behind_it, marks=pytest.mark.release
    ),
    a_last_attempt_that_waits_for_a_long_job_does_not_lapse,
    an_unknown_task_waits_without_using_an_attempt,
    a_value_is_computed_if_it_is_too_large_or_no_node_responds,
    a_request_outlasts_a_redis_that_is_away_and_is_executed_once,
    a_node_that_hangs_costs_no_lock_and_no_wait_for_one,
    a_lock_and_a_job_are_renewed_after_the_death_of_their_node,
    # Last, because no lock is granted for a while afterwards.
    settings_and_schedules_are_declared_again_after_redis_was_emptied,
)


@pytest.fixture(scope="module")
def world(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[list[NodeProcess], RedisServer]]:
    built()
    folder = tmp_path_factory.mktemp("faults")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url) as nodes:
        yield nodes, redis


def play_in_all_clients(scenario: Callable[[Stage], None], nodes: list[NodeProcess], redis: RedisServer) -> None:
    barrier = threading.Barrier(len(COMMANDS), timeout=DEADLINE_S)

    def play(language: str) -> None:
        stage = Stage(language, scenario.__name__, nodes, redis, barrier)
        with stage.stack:
            scenario(stage)

    with ThreadPoolExecutor() as pool:
        plays = {language: pool.submit(play, language) for language in COMMANDS}
    if failed := {language: future.exception() for language, future in plays.items() if future.exception()}:
        raise ExceptionGroup(f"with {' and '.join(failed)}", [*failed.values()])


@pytest.mark.slow
@pytest.mark.parametrize("scenario", SCENARIOS)
def test_with_three_nodes(scenario: Callable[[Stage], None], world) -> None:
    if scenario is the_next_address_of_a_host_name_is_used_if_the_first_hangs_or_is_unavailable:
        require_address("127.0.0.3")
    nodes, redis = world
    for node in nodes:
        if node.process.poll() is not None:
            node.spawn()
    wait_until_serving(*nodes)
    # The leader stays well: how long an election takes is no matter of the clients.
    nodes = sorted(nodes, key=lambda node: node.get("/raft/state").json["role"] == "leader")
    try:
        play_in_all_clients(scenario, nodes, redis)
    finally:
        redis.resume()
        if nodes[0].process.poll() is None:
            nodes[0].signal(signal.SIGCONT)
