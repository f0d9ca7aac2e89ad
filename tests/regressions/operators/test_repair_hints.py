"""Hints stay out of the logs of programs that have missed nothing, do not repeat per job, and delay no command."""

from collections.abc import Callable

import httpx2
import pytest

from tests.client.worker.program.shop import Shop, log_at_exit
from tests.harness.network.scripted_server import Request, ScriptedServer, json_response
from tests.harness.support import DEADLINE_S, NodeProcess, wait_until

pytestmark = pytest.mark.slow


def log_of(shop: Shop, program: str) -> list[str]:
    head = "sp = Simpul(timeout=60)\ntopic = sp.topic(TOPIC)\n"
    return log_at_exit(shop.python(head + program, "shop.py")).splitlines()


def move_jobs(shop: Shop, ids: str) -> None:
    shop.topic.configure(dead_letter_topic=f"{shop.topic.name}-dead")
    for job_id in ids:
        shop.topic.publish(1, id=job_id, keep=600)
        shop.topic.consume(visibility=600)[0].bury("broken")
    wait_until(lambda: shop.topic.status().finished == len(ids), "the letters have moved")


def test_housekeeping_logs_nothing_while_the_dead_letter_topic_is_empty(shop: Shop) -> None:
    shop.topic.configure(dead_letter_topic=f"{shop.topic.name}-dead")
    assert log_of(shop, "topic.purge(ids=['report'])\ntopic.redrive()\ntopic.purge('dead')") == []


def test_monitor_that_reads_the_dead_groups_of_each_queue_logs_nothing(shop: Shop) -> None:
    move_jobs(shop, "a")
    assert log_of(shop, "topic.dead_groups()\nsp.topic(f'{TOPIC}-dead').dead_groups()") == []


def test_cancelling_many_moved_jobs_logs_at_most_once(shop: Shop) -> None:
    move_jobs(shop, "abcde")
    assert len(log_of(shop, "for job_id in 'abcde': assert not topic.cancel(job_id)")) <= 1


def test_purging_many_moved_jobs_in_javascript_logs_at_most_once(
    shop: Shop, run_javascript: Callable[[str], str]
) -> None:
    move_jobs(shop, "abcde")
    log = run_javascript(f"""
        import {{ Simpul }} from "simpul";
        const sp = new Simpul({{ timeoutMs: 60_000, log: {{ warn: console.log }} }});
        for (const id of "abcde") await sp.topic("{shop.topic.name}").purge([id]);
        await sp.close();
    """)
    assert len(log.splitlines()) <= 1


LISTINGS = {
    "status": (
        "(None, *topic.status().subscriptions)",
        "[undefined, ...Object.keys((await topic.status()).subscriptions)]",
    ),
    "topics": ("[t.subscription for t in sp.topics(TOPIC)]", "(await sp.topics(name)).map((t) => t.subscription)"),
    "subscriptions first": ("('archive', None)", "['archive', undefined]"),
}


@pytest.mark.parametrize("listing", LISTINGS)
def test_loop_over_a_topic_and_its_subscriptions_logs_nothing(
    shop: Shop, run_javascript: Callable[[str], str], listing: str
) -> None:
    shop.topic.subscribe("archive")
    shop.topic.publish(1)
    in_python, in_javascript = LISTINGS[listing]
    program = f"""
for subscription in {in_python}:
    queue = sp.topic(TOPIC, subscription=subscription)
    queue.pause(publish=False)
    note(queue.purge("waiting") + queue.purge("delayed") + queue.purge("ready") + queue.redrive())
    queue.resume()
"""
    assert log_of(shop, program) == []
    assert sorted(shop.ledger()) == ["0", "1"]
    log = run_javascript(f"""
        import {{ Simpul }} from "simpul";
        const sp = new Simpul({{ timeoutMs: 60_000, log: {{ warn: console.log }} }});
        const name = "{shop.topic.name}";
        const topic = sp.topic(name);
        for (const subscription of {in_javascript}) {{
          const queue = sp.topic(name, {{ subscription: subscription ?? undefined }});
          await queue.pause({{ publish: false }});
          await queue.purge("ready");
          await queue.redrive();
          await queue.resume();
        }}
        await sp.close();
    """)
    assert log == ""


def test_purge_still_warns_of_a_subscription_that_the_program_has_not_seen(shop: Shop) -> None:
    """Since 0.13.0."""
    shop.topic.subscribe("archive")
    (line,) = log_of(shop, "topic.status()\ntopic.subscribe('newer')\ntopic.purge()")
    assert "does not reach the subscriptions" in line


def test_redrive_still_warns_of_moved_letters_after_the_subscriptions_were_listed(shop: Shop) -> None:
    """Since 0.13.0."""
    move_jobs(shop, "a")
    shop.topic.subscribe("archive")
    (line,) = log_of(shop, "topic.status()\ntopic.redrive()")
    assert f"{shop.topic.name}-dead" in line


@pytest.mark.parametrize("language", ["python", "javascript"])
def test_redriving_letters_one_by_one_in_a_full_topic_logs_at_most_once(
    shop: Shop, run_javascript: Callable[[str], str], language: str
) -> None:
    shop.topic.configure(max_length=1, overflow="drop_oldest")
    for job_id in "abcde":
        shop.topic.publish(1, id=job_id)
        shop.topic.consume(visibility=600)[0].bury("broken")
    if language == "python":
        log = log_of(shop, "for job_id in 'abcde': topic.redrive(ids=[job_id])")
    else:
        log = run_javascript(f"""
            import {{ Simpul }} from "simpul";
            const sp = new Simpul({{ timeoutMs: 60_000, log: {{ warn: console.log }} }});
            for (const id of "abcde") await sp.topic("{shop.topic.name}").redrive([id]);
            await sp.close();
        """).splitlines()
    assert shop.topic.status().ready == 5
    assert len(log) <= 1


def forward(node: NodeProcess, request: Request) -> bytes:
    url = node.url + request.path
    response = httpx2.request(request.method, url, content=request.body, trust_env=False, timeout=DEADLINE_S)
    return json_response(response.json(), status=response.status_code)


@pytest.mark.parametrize("command", ["kick", "cancel"])
def test_command_that_has_succeeded_does_not_retry_for_a_hint(shop: Shop, node: NodeProcess, command: str) -> None:
    def fail_afterwards(request: Request) -> bytes:
        return forward(node, request) if request.path == f"/queue/{command}" else json_response({}, status=502)

    shop.topic.publish(1, id="j", delay=3600)
    with ScriptedServer(fail_afterwards) as proxy:
        log_at_exit(shop.python("", "-m", "simpul", "queue", command, shop.topic.name, "j", SIMPUL_URL=proxy.url))
    assert len(proxy.requests) <= 2


def test_kick_of_many_plain_messages_makes_no_request_for_each(shop: Shop, node: NodeProcess) -> None:
    ids = [f"reminder-{number}" for number in range(100)]
    for job_id in ids:
        shop.topic.publish(1, id=job_id, delay=3600)
    with ScriptedServer(lambda request: forward(node, request)) as proxy:
        log_at_exit(shop.python("", "-m", "simpul", "queue", "kick", shop.topic.name, *ids, SIMPUL_URL=proxy.url))
    assert shop.topic.status().ready == 100
    assert len(proxy.requests) < 10
