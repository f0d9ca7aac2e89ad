"""The repair commands of `simpul queue`: what they select, and the commands that their hints print."""

import itertools
import shlex
from typing import Any

import pytest
from click.testing import CliRunner
from simpul import Simpul, SimpulError
from simpul.cli import queue_options
from simpul.cli.main import cli

from tests.client.api_keys import create_key
from tests.harness.support import NodeProcess, wait_until


@pytest.fixture
def node(nodes: list[NodeProcess]) -> NodeProcess:
    return nodes[0]


@pytest.fixture(autouse=True)
def _commands_use_sp(sp: Simpul, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(queue_options, "client", lambda _: sp)


def queue(*words: str, code: int = 0, answer: str = "y"):
    done = CliRunner().invoke(cli, ["queue", *words], input=answer)
    assert isinstance(done.exception, SystemExit | SimpulError | None), done.exception
    assert done.exit_code == code, done.stderr
    return done


def follow(done) -> list[str]:
    """Runs the suggested commands, and returns their outputs."""
    lines = [line for line in done.stderr.splitlines() if line.startswith("  simpul queue ")]
    assert lines, done.stderr
    return [queue(*shlex.split(line)[2:]).stdout for line in lines]


def take(node: NodeProcess, topic: str) -> dict[str, Any]:
    return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=600_000)["receipt"]}


def bury(node: NodeProcess, topic: str, job_id: str, **options: Any) -> None:
    node.ok("/queue/publish", topic=topic, id=job_id, data=1, **options)
    delivery = take(node, topic)
    node.ok("/queue/step", **delivery, name="price", result=1)
    node.ok("/queue/bury", **delivery)


def move(sp: Simpul, node: NodeProcess, name, **options: Any):
    topic, grave = sp.topic(name()), sp.topic(f"-{name()}'s $grave")
    topic.configure(dead_letter_topic=grave.name)
    bury(node, topic.name, "j", **options)
    wait_until(lambda: grave.status().ready and not topic.status().dead, "the letter has moved")
    return topic, grave


def test_purge_of_dead_ids_leaves_a_job_that_was_redriven(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    for job_id in "ab":
        bury(node, topic.name, job_id)
    topic.redrive(ids=["a"])
    done = queue("purge", topic.name, "--state", "dead", "--id", "a", "--id", "b", "--yes")
    assert (done.stdout, "1 id matched no dead letter" in done.stderr) == ("1\n", True)
    assert topic.purge("dead", ids=["a"]) == 1, "the library does not narrow ids"


def test_purge_prompt_counts_the_waiting_messages(sp: Simpul, name) -> None:
    topic = sp.topic(name())
    topic.publish_many(range(20), key="k")
    done = queue("purge", topic.name)
    assert f"Remove 20 messages of {topic.name}: 1 ready, and 19 waiting" in done.stderr
    assert done.stdout.endswith("20\n")


@pytest.mark.parametrize(
    ("words", "code", "ready"),
    [
        ("cancel j", 1, (0, 0)),
        ("purge --id j --state dead", 0, (0, 0)),
        ("redrive --id j", 0, (1, 0)),
        ("redrive", 0, (1, 0)),
        ("rerun --id j --step price", 1, (1, 0)),
        ("signal j go 1", 1, (0, 1)),
        ("find j", 0, (0, 1)),
        ("dead", 0, (0, 1)),
    ],
)
def test_command_for_a_moved_job_prints_the_command_that_works(
    sp: Simpul, node: NodeProcess, name, *, words: str, code: int, ready: tuple[int, int]
) -> None:
    topic, grave = move(sp, node, name, keep_finished_ms=600_000)
    command, *rest = words.split()
    assert any(follow(queue(command, topic.name, *rest, code=code)))
    assert (topic.status().ready, grave.status().ready) == ready
    assert not topic.status().consume_paused


def test_commands_after_a_dry_rerun_do_not_resume_a_moved_job_with_its_old_step(
    sp: Simpul, node: NodeProcess, name
) -> None:
    topic, _ = move(sp, node, name, keep_finished_ms=600_000)
    follow(queue("rerun", topic.name, "--id", "j", "--step", "price", "--dry-run", code=1))
    assert node.ok("/queue/steps", **take(node, topic.name))["steps"] == []


@pytest.mark.parametrize("option", ["--restart", "--to=other"])
def test_hint_does_not_restart_or_divert_a_whole_dead_letter_topic(
    sp: Simpul, node: NodeProcess, name, option: str
) -> None:
    topic, grave = move(sp, node, name)
    follow(queue("redrive", topic.name, option))
    assert grave.status().ready == 1


def test_hints_lead_to_a_moved_job_that_is_not_kept(sp: Simpul, node: NodeProcess, name) -> None:
    topic, grave = move(sp, node, name)
    for done in (queue("cancel", topic.name, "j", code=1), queue("dead", "--", grave.name)):
        assert (done.stdout, follow(done)[0][:2]) == ("", "j~")


def test_hint_repeats_the_url_unless_that_has_a_password(sp: Simpul, node: NodeProcess, name) -> None:
    topic, _ = move(sp, node, name)
    assert f"--url {node.url}" in queue("dead", topic.name, "--url", node.url).stderr
    assert "--url URL" in queue("dead", topic.name, "--url", node.url.replace("//", "//ops:s3cret@")).stderr


def test_hints_name_subscriptions_without_the_scope_to_read(
    sp: Simpul, node: NodeProcess, name, monkeypatch: pytest.MonkeyPatch
) -> None:
    topic = sp.topic(name())
    mails = topic.subscribe("mails")
    for job_id in "ab":
        topic.publish(1, id=job_id)
    with Simpul(node.url, key=str(create_key(node, f"queue:manage:{topic.name}"))) as manager:
        monkeypatch.setattr(queue_options, "client", lambda _: manager)
        assert follow(queue("cancel", topic.name, "a", code=1)) == ["a: cancelled\n"]
        follow(queue("pause", topic.name, "--only", "consume"))
        follow(queue("purge", topic.name))
    assert (mails.status().ready, mails.status().consume_paused) == (0, True)


def test_rerun_by_key_from_the_failed_step_says_to_redrive(node: NodeProcess, name) -> None:
    topic = name()
    for key in ("m-1", "m-12"):
        bury(node, topic, f"of-{key}", key=key)
    done = queue("rerun", topic, "--key", "m-1", "--step", "ship", code=1)
    assert "redrive the job" in done.stdout
    assert done.stderr.endswith("1 job stays dead\n")
    assert queue("rerun", topic, "--key", "m-1", "--step", "price").stdout == '[1/1] of-m-1: reruns "price"\n'


def test_cancel_by_key_takes_waiting_jobs_first_and_no_other_key(sp: Simpul, node: NodeProcess, name) -> None:
    topic = sp.topic(name())
    bury(node, topic.name, "dead", key="m-1")
    for job_id, key in (("running", "m-1"), ("waiting", "m-1"), ("m-1", "m-12")):
        topic.publish(1, id=job_id, key=key)
    delivery = take(node, topic.name)
    assert queue("cancel", topic.name, "--key", "m-1", "--dry-run").stdout.count("would be cancelled") == 3
    lines = queue("cancel", topic.name, "--key", "m-1").stdout.splitlines()
    assert lines == ["[1/3] waiting: cancelled", "[2/3] running: asked to stop", "[3/3] dead: cancelled"]
    node.ok("/queue/nack", **delivery)
    assert "nothing to cancel" in queue("cancel", topic.name, "--key", "m-1").stderr
    assert "has the key 'm-1'" in queue("search", topic.name, "m-1", "--key", "m-1", code=1).stderr
    for words in ([], ["m-1", "--dry-run"], ["m-1", "--key", "m-12"]):
        queue("cancel", topic.name, *words, code=2)
    assert [message.id for message in topic.consume(10)] == ["m-1"]


@pytest.mark.parametrize("is_cleanup", [True, False])
def test_cancel_by_key_skips_cleanups_and_their_descendants(
    sp: Simpul, node: NodeProcess, name, monkeypatch: pytest.MonkeyPatch, is_cleanup: bool
) -> None:
    topics = [f"{name()}." for _ in range(3)]
    node.ok("/queue/publish", topic=topics[0], data=1, key="k")
    if is_cleanup:
        order = take(node, topics[0])
        node.ok("/queue/on-failure", **order, name="refund", message={"data": 2})
        node.ok("/queue/bury", **order)
        sp.topic(topics[0]).purge("dead")
    for parent, child in itertools.pairwise(topics):
        node.ok(
            "/queue/children",
            **take(node, parent),
            name="s",
            children_topic=child,
            count=1,
            messages=[{"data": 3, "key": "k"}],
        )
    key = create_key(node, f"queue:manage:{topics[2]}", f"queue:read:{topics[2]}")
    with Simpul(node.url, key=str(key)) as narrow, monkeypatch.context() as patch:
        patch.setattr(queue_options, "client", lambda _: narrow)
        assert "may descend from a cleanup" in queue("cancel", topics[2], "--key", "k", code=1).stderr
    for topic in reversed(topics):
        done = queue("cancel", topic, "--key", "k")
        assert ("it is a cleanup" in done.stderr, done.stdout == "") == (is_cleanup, is_cleanup)
    assert sp.topic(topics[2]).status().ready == int(is_cleanup)
